package org.milena.connector.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.milena.connector.BatchListener;
import org.milena.connector.MilenaConnection;
import org.milena.connector.RecordDeserializer;
import org.milena.connector.RecordListener;
import org.milena.connector.RecordSerializer;

/** Checks binary compatibility with applications compiled against a release: every member of its API still exists, with the same types. */
class ReleasedApiTest {

    private static final JavaClasses API = new ClassFileImporter().withImportOption(location -> !location.contains("/connector/ra/"))
            .importPackagesOf(MilenaConnection.class);

    @ParameterizedTest
    @ValueSource(strings = {"0.1", "0.2", "0.3", "0.4", "0.5"})
    void theApiOfEachReleaseStillExists(String version) throws IOException {
        Set<String> currentApi = new TreeSet<>();
        API.stream()
                .filter(type -> type.getPackageName().equals(MilenaConnection.class.getPackageName()))
                .map(type -> type.reflect()).filter(type -> Modifier.isPublic(type.getModifiers())).forEach(type -> describe(type, currentApi));
        // For a new release, this file is copied to the test resources.
        Files.write(Files.createDirectories(Path.of("target", "release")).resolve("api.txt"), currentApi);

        try (InputStream released = ReleasedApiTest.class.getResourceAsStream("/release/api-" + version + ".txt")) {
            assertThat(currentApi).containsAll(new String(released.readAllBytes(), StandardCharsets.UTF_8).lines().toList());
        }
    }

    @Test
    void callbackInterfacesGainNoAbstractMethods() {
        for (Class<?> implemented : List.of(RecordListener.class, BatchListener.class, RecordSerializer.class, RecordDeserializer.class)) {
            assertThat(Arrays.stream(implemented.getMethods()).filter(method -> Modifier.isAbstract(method.getModifiers())))
                    .as(implemented.getName()).hasSize(1);
        }
    }

    private static void describe(Class<?> type, Set<String> lines) {
        Stream.concat(Stream.of(type.getInterfaces()), Stream.ofNullable(type.getSuperclass()))
                .forEach(parent -> lines.add(type.getName() + " is a " + parent.getName()));
        for (Field field : type.getFields()) {
            lines.add(type.getName() + " " + modifier(field.getModifiers()) + field.getName() + ": " + field.getType().getName());
        }
        for (Constructor<?> constructor : type.getConstructors()) {
            lines.add(type.getName() + " new(" + parameters(constructor) + ")");
        }
        for (Method method : type.getMethods()) {
            if (method.getDeclaringClass().getPackage().equals(type.getPackage()) && !method.isSynthetic()) {
                lines.add(type.getName() + " " + modifier(method.getModifiers()) + method.getName() + "(" + parameters(method) + "): "
                        + method.getReturnType().getName());
            }
        }
    }

    private static String modifier(int modifiers) {
        return Modifier.isStatic(modifiers) ? "static " : "";
    }

    private static String parameters(Executable executable) {
        return Arrays.stream(executable.getParameterTypes()).map(Class::getName).collect(Collectors.joining(", "));
    }
}
