package org.milena.connect.testing;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import org.apache.kafka.connect.source.SourceConnector;
import org.apache.kafka.connect.storage.StringConverter;

/** Writes plugins into a worker's default plugin directory. */
public final class PluginJar {
    public static final String SOURCE_MANIFEST = "META-INF/services/" + SourceConnector.class.getName();

    private PluginJar() {
    }

    public static void installNumberSource(Path dataDirectory) throws IOException {
        write(dataDirectory, "numbers.jar", Map.of(SOURCE_MANIFEST, NumberSource.class.getName()), NumberSource.class, NumberSource.Counting.class);
    }

    /** The config of a {@link NumberSource} that writes text exactly once. It is modifiable. */
    public static Map<String, String> numbers(String topic, int tasks) {
        return new HashMap<>(Map.of("connector.class", "NumberSource", "topic", topic, "tasks.max", String.valueOf(tasks),
            "exactly.once.support", "required", "key.converter", StringConverter.class.getName(),
            "value.converter", StringConverter.class.getName()));
    }

    /** @param texts further files, by their path in the jar */
    public static Path write(Path dataDirectory, String name, Map<String, String> texts, Class<?>... classes) throws IOException {
        Path file = Files.createDirectories(dataDirectory.resolve("connect/plugins")).resolve(name);
        try (JarOutputStream jar = new JarOutputStream(Files.newOutputStream(file))) {
            for (Class<?> type : classes) {
                String entry = type.getName().replace('.', '/') + ".class";
                jar.putNextEntry(new JarEntry(entry));
                try (InputStream code = type.getResourceAsStream("/" + entry)) {
                    code.transferTo(jar);
                }
            }
            for (Map.Entry<String, String> text : texts.entrySet()) {
                jar.putNextEntry(new JarEntry(text.getKey()));
                jar.write(text.getValue().getBytes(StandardCharsets.UTF_8));
            }
        }
        return file;
    }
}
