package org.milena.broker.architecture;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.milena.broker.config.BrokerKeys;
import org.milena.broker.config.GroupKeys;
import org.milena.broker.config.TopicKeys;
import org.milena.broker.testing.FrozenList;
import org.milena.common.config.ConfigKeys;

/** Code that was written against {@code org.milena.broker.api} of a release compiles and links, and its config keys and metrics remain. */
class ReleasedBrokerApiTest {

    private static final String API = "org.milena.broker.api";
    private static final Pattern METRIC_ROW = Pattern.compile("(?m)^\\| `(\\w+)` \\| (\\w+) \\|([^|]*)\\|");

    private final FrozenList today = new FrozenList();

    @Test
    void theJavaApiIsCompatible() throws IOException {
        // Only the application server calls the MicroProfile Health checks, and their interface is not on this class path.
        new ClassFileImporter().importPackages(API).stream().filter(type -> !type.getPackageName().equals(API + ".health"))
                .map(JavaClass::reflect).filter(type -> Modifier.isPublic(type.getModifiers())).forEach(this::describe);

        today.assertCompatibleWith("broker-api", "0.2");
        today.assertCompatibleWith("broker-api", "0.3");
    }

    @Test
    void configKeysKeepTheirTypesAndStayDynamic() throws IOException {
        Map<String, ConfigKeys> scopes = Map.of("broker", BrokerKeys.KEYS, "topic", TopicKeys.KEYS, "group", GroupKeys.KEYS);
        scopes.forEach((scope, keys) -> keys.all().forEach((name, key) -> {
            today.offer(scope + " " + name + ": " + key.type());
            if (key.actsWithoutRestart()) {
                today.offer(scope + " " + name + " is dynamic");
            }
        }));

        today.assertCompatibleWith("config-keys", "0.2");
        today.assertCompatibleWith("config-keys", "0.3");
    }

    /** {@code MetricsDocumentTest} ensures that the reference matches what brokers export. A metric without labels is a total, and gains none. */
    @Test
    void metricsKeepTheirTypesAndLabels() throws IOException {
        METRIC_ROW.matcher(Files.readString(Path.of("../../docs/reference/metrics.md"))).results().forEach(row -> {
            today.offer(row.group(1) + ": " + row.group(2));
            for (String label : row.group(3).replace("`", "").split(",")) {
                today.offer(row.group(1) + (label.isBlank() ? " has no labels" : " has the label " + label.strip()));
            }
        });

        today.assertCompatibleWith("metrics", "0.3");
    }

    private void describe(Class<?> type) {
        String name = name(type);
        today.offer(name);
        if (!Modifier.isFinal(type.getModifiers()) && !type.isSealed()) {
            today.offer(name + (type.isInterface() ? " can be implemented" : " can be extended"));
        }
        Stream.concat(Stream.of(type.getGenericInterfaces()), Stream.ofNullable(type.getGenericSuperclass()))
                .forEach(parent -> today.offer(name + " is a " + name(parent)));
        for (Field field : type.getFields()) {
            today.offer(name + " " + modifier(field.getModifiers()) + field.getName() + ": " + name(field.getGenericType()));
        }
        for (Constructor<?> constructor : type.getConstructors()) {
            today.offer(name + " new" + signature(constructor));
        }
        for (Method method : type.getMethods()) {
            if (method.getDeclaringClass().getName().startsWith(API) && !method.isSynthetic()) {
                today.offer(name + " " + modifier(method.getModifiers()) + method.getName() + signature(method) + ": "
                        + name(method.getGenericReturnType()));
            }
            if (Modifier.isAbstract(method.getModifiers())) {
                today.require(name, method.getName() + signature(method));
            }
        }
    }

    private static String modifier(int modifiers) {
        return Modifier.isStatic(modifiers) ? "static " : "";
    }

    private static String signature(Executable executable) {
        Type[] thrown = executable.getGenericExceptionTypes();
        return "(" + names(executable.getGenericParameterTypes()) + ")" + (thrown.length == 0 ? "" : " throws " + names(thrown));
    }

    private static String names(Type[] types) {
        return Arrays.stream(types).map(ReleasedBrokerApiTest::name).collect(Collectors.joining(", "));
    }

    private static String name(Type type) {
        return type.getTypeName().replace(API + ".", "");
    }
}
