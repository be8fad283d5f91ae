package org.milena.testing;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Lists the Maven modules of a checkout at any depth, for the checks that must cover all of them. */
public final class Modules {

    private static final Pattern MODULE = Pattern.compile("<module>([^<]+)</module>");

    private Modules() {
    }

    /**
     * Returns the directory and all modules below it.
     *
     * @throws IllegalStateException if a subdirectory has a POM that its parent does not list, so that neither the build nor a check would see it
     */
    public static List<Path> below(Path directory) throws IOException {
        List<Path> listed = MODULE.matcher(Files.readString(directory.resolve("pom.xml"))).results()
                .map(module -> directory.resolve(module.group(1))).distinct().toList();
        try (Stream<Path> children = Files.list(directory)) {
            List<Path> unlisted = children.filter(child -> Files.exists(child.resolve("pom.xml")) && !listed.contains(child)).toList();
            if (!unlisted.isEmpty()) {
                throw new IllegalStateException("These modules are missing from " + directory.resolve("pom.xml") + ": " + unlisted);
            }
        }
        List<Path> modules = new ArrayList<>(List.of(directory));
        for (Path module : listed) {
            modules.addAll(below(module));
        }
        return modules;
    }
}
