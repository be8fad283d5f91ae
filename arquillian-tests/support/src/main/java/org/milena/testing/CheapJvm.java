package org.milena.testing;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Command lines for short-lived child JVMs, which end before the optimizing compiler or a concurrent collector would pay off. */
public final class CheapJvm {
    public static final List<String> OPTIONS = List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-XX:-UsePerfData",
            "-XX:MetaspaceSize=256m", "-XX:ReservedCodeCacheSize=160m");

    private CheapJvm() { }

    /** This JDK's {@code java} with {@link #OPTIONS}, followed by the arguments. The list is modifiable. */
    public static List<String> command(String... arguments) {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(OPTIONS);
        command.addAll(List.of(arguments));
        return command;
    }
}
