package org.milena.tests.clients;

import java.io.File;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.milena.testing.process.ExternalProcess;
import org.milena.testing.process.Jvm;

/** Drivers of Kafka's own Java client and of the other languages' libraries. */
final class Drivers {
    static final List<String> ALL_CODECS = List.of("none", "gzip", "snappy", "lz4", "zstd");

    private Drivers() { }

    /**
     * The release of the Java client that the product uses.
     *
     * @param extra the consumers' configuration, as {@code config.KEY=VALUE}
     */
    static Driver currentJava(String name, List<String> codecs, String... extra) {
        List<Path> jars = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator)).map(Path::of).toList();
        return java(name, codecs, jars, Drivers.class.getClassLoader(), extra);
    }

    /** An earlier release of the Java client, in a class loader of its own. */
    static Driver oldJava(String version, List<String> codecs) {
        List<Path> classPath = Jvm.kafkaClassPath("clients-" + version, JavaDriver.class);
        URL[] urls = classPath.stream().map(Drivers::url).toArray(URL[]::new);
        return java("java-" + version, codecs, classPath, new URLClassLoader(urls, ClassLoader.getPlatformClassLoader()));
    }

    private static Driver java(String name, List<String> codecs, List<Path> classPath, ClassLoader release, String... extra) {
        return new Driver(name, codecs, true, null, (verb, arguments) -> {
            List<String> all = new ArrayList<>(List.of(verb));
            all.addAll(arguments);
            if (!verb.equals("produce") && !verb.equals("transact")) all.addAll(List.of(extra));
            if (all.contains("crash=true")) return Jvm.start(classPath, JavaDriver.class.getName(), all); // it halts its JVM
            return new ExternalProcess(name + " " + String.join(" ", all), new DriverThread(release, all));
        });
    }

    private static URL url(Path path) {
        try {
            return path.toUri().toURL();
        } catch (MalformedURLException e) {
            throw new IllegalArgumentException(e);
        }
    }

    /** A program in src/test/drivers. */
    static String source(String path) {
        return Path.of("src/test/drivers", path).toAbsolutePath().toString();
    }

    static Path target(String path) {
        return Path.of(System.getProperty("milena.test.target", "target"), path).toAbsolutePath();
    }
}
