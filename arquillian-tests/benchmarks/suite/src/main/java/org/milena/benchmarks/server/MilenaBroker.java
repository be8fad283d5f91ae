package org.milena.benchmarks.server;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.milena.testing.Ports;

/** The distribution as it ships, with its own JVM options. */
public final class MilenaBroker extends Broker {

    public MilenaBroker() {
        super("Milena");
    }

    @Override
    ProcessBuilder command(Path directory, Map<String, String> configs) throws IOException {
        String release = "milena-" + Checkout.version();
        Checkout.run("tar", "-xf", Checkout.built("deploy/distribution/target/" + release + ".tar.gz"), "-C", directory);
        ProcessBuilder builder = new ProcessBuilder(directory.resolve(release + "/bin/milena").toString(), "run",
                "-Djboss.http.port=" + Ports.reserve(), "-Djboss.management.http.port=" + Ports.reserve(),
                "-Dmilena.listeners=PLAINTEXT://" + bootstrap());
        configs.forEach((name, value) -> builder.command().add("-Dmilena." + name + "=" + value));
        builder.environment().keySet().removeIf(name -> name.startsWith("MILENA_") || name.equals("JAVA_OPTS"));
        builder.environment().putAll(Map.of("JAVA_HOME", JAVA_HOME, "MILENA_BASE", directory.resolve("base").toString()));
        return builder;
    }
}
