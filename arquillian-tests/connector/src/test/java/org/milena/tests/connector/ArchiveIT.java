package org.milena.tests.connector;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Field;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.tests.server.Servers;

/** The libraries that the adapter's archive shares with applications. */
class ArchiveIT {

    @Test
    void slf4jSurvivesWhatPayara7DoesAtAnUndeployment(@TempDir Path directory) throws Exception {
        List<URL> jars = new ArrayList<>();
        try (FileSystem rar = FileSystems.newFileSystem(Servers.RAR);
             DirectoryStream<Path> libraries = Files.newDirectoryStream(rar.getPath("/"), "slf4j-*.jar")) {
            for (Path library : libraries) {
                jars.add(Files.copy(library, directory.resolve(library.getFileName().toString())).toUri().toURL());
            }
        }
        try (URLClassLoader loader = new URLClassLoader(jars.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
            Class<?> factory = loader.loadClass("org.slf4j.LoggerFactory");
            Object before = factory.getMethod("getILoggerFactory").invoke(null);
            Field provider = factory.getDeclaredField("PROVIDER");
            provider.setAccessible(true);
            provider.set(null, null);

            assertThat(factory.getMethod("getILoggerFactory").invoke(null)).isSameAs(before).asString().contains("JDK14");
        }
    }
}
