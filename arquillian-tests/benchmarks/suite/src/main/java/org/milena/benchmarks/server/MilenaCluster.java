package org.milena.benchmarks.server;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Callable;
import org.milena.persistence.testing.PostgreSql;
import org.milena.testing.Ports;

/** The distribution as it ships, with its own JVM options. One broker is standalone, and several share a PostgreSQL. */
public final class MilenaCluster extends Cluster {

    private final Callable<Path> archive;
    private final Map<String, String> environment = new HashMap<>();
    private Path launcher;
    private PostgreSql database;

    public MilenaCluster(int size) {
        this("Milena", size);
    }

    /** @param name says how it differs from another Milena */
    public MilenaCluster(String name, int size) {
        this(name, size, () -> Checkout.distribution(Checkout.ROOT));
    }

    /** @param archive finds the distribution when the cluster starts */
    public MilenaCluster(String name, int size, Callable<Path> archive) {
        super(name, size);
        this.archive = archive;
    }

    /** Replaces the distribution's options for the heap, before the start. */
    public MilenaCluster withJavaOptions(String options) {
        environment.put("JAVA_OPTS", options);
        return this;
    }

    @Override
    void prepare(Path directory) throws Exception {
        Path home = Files.createDirectory(directory.resolve("milena"));
        Checkout.run("tar", "-xf", archive.call(), "-C", home, "--strip-components=1");
        launcher = home.resolve("bin/milena");
        if (size() > 1) {
            database = PostgreSql.startOrSkip();
            configure(Map.of("milena.datasource.url", database.url() + "?user=" + database.user()));
        }
    }

    @Override
    ProcessBuilder command(int id, Path directory, Map<String, String> own) throws IOException {
        write(own, directory.resolve("milena.properties"));
        ProcessBuilder builder = new ProcessBuilder(launcher.toString(), "run", "-Djboss.http.port=" + Ports.reserve(),
                "-Djboss.management.http.port=" + Ports.reserve());
        builder.environment().keySet().removeIf(name -> name.startsWith("MILENA_") || name.equals("JAVA_OPTS"));
        builder.environment().putAll(Map.of("JAVA_HOME", System.getProperty("java.home"), "MILENA_BASE", directory.toString()));
        builder.environment().putAll(environment);
        return builder;
    }

    @Override
    public void close() throws IOException, InterruptedException {
        super.close();
        if (database != null) {
            database.close();
        }
    }
}
