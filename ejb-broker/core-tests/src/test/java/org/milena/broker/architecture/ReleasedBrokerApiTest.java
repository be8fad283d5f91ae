package org.milena.broker.architecture;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.io.IOException;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.milena.broker.config.BrokerKeys;
import org.milena.broker.config.GroupKeys;
import org.milena.broker.config.TopicKeys;
import org.milena.common.config.ConfigKeys;
import org.milena.testing.release.FrozenList;
import org.milena.testing.release.JavaApi;

/** Code that was written against {@code org.milena.broker.api} of a release compiles and links, and its config keys and metrics remain. */
class ReleasedBrokerApiTest {

    private static final String API = "org.milena.broker.api";
    private static final Pattern METRIC_ROW = Pattern.compile("(?m)^\\| `(\\w+)` \\| (\\w+) \\|([^|]*)\\|");

    private final FrozenList today = new FrozenList();

    @Test
    void theJavaApiIsCompatible() throws IOException {
        // Only the application server calls the MicroProfile Health checks, and their interface is not on this class path.
        new ClassFileImporter().importPackages(API).stream().filter(type -> !type.getPackageName().equals(API + ".health"))
                .map(JavaClass::reflect).filter(type -> Modifier.isPublic(type.getModifiers())).forEach(new JavaApi(API, today)::describe);

        today.assertCompatibleWith("broker-api", "0.2", "0.3", "0.4", "0.5");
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

        today.assertCompatibleWith("config-keys", "0.2", "0.3", "0.4", "0.5");
    }

    /** These are sent between brokers or stored as their ordinals. {@code ReleasedBytesTest} has the enums of the module {@code protocol}. */
    @Test
    void enumsKeepTheirOrdinals() throws Exception {
        List<String> enums = List.of("backup.Step", "group.OffsetReset$MemberHandling", "share.Run$Failure",
                "transaction.CoordinatorMessages$Action");
        for (String name : enums) {
            today.offerOrdinals(Class.forName("org.milena.broker." + name));
        }

        today.assertCompatibleWith("ordinals", "0.5");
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

        today.assertCompatibleWith("metrics", "0.3", "0.4", "0.5");
    }
}
