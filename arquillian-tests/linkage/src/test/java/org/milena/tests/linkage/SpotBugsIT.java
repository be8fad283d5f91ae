package org.milena.tests.linkage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.milena.testing.AddedSources;
import org.milena.testing.CheapJvm;
import org.milena.testing.Modules;

/** Runs SpotBugs once over the main sources of all modules that were added after release 0.3, together with a class that has a known bug. */
class SpotBugsIT {

    private static final String RELEASE = "1b58640c";
    private static final Path CHECKOUT = Path.of("../..").toAbsolutePath().normalize();
    private static final String SOURCES = "/src/main/java/";

    /** Proves that the analysis runs, and that the filter does not hide everything. */
    static final class PlantedBug {

        int length(String text) {
            return text == null ? text.length() : 0;
        }
    }

    @Test
    void findsOnlyThePlantedBug() throws Exception {
        AddedSources sources = new AddedSources(CHECKOUT);
        assumeTrue(sources.hasHistorySince(RELEASE), "SpotBugs is skipped: it needs git's history back to release 0.3 to find the new files");
        List<String> classes = new ArrayList<>();
        Set<String> classPath = new LinkedHashSet<>();
        List<Path> added = sources.since(RELEASE);
        Set<Path> checked = Set.copyOf(sources.toCheck(added));
        for (Path source : added) {
            String[] parts = source.toString().replace(File.separatorChar, '/').split(SOURCES);
            if (parts.length == 2 && !source.endsWith("package-info.java")) {
                Path output = Path.of(parts[0], "target", "classes");
                classPath.add(output.toString());
                if (checked.contains(source)) {
                    classes.addAll(classesOf(output.resolve(parts[1].replaceFirst("\\.java$", ""))));
                }
            }
        }
        assertThat(classPath).as("modules with classes added since release 0.3").isNotEmpty();
        classes.add("target/test-classes/" + PlantedBug.class.getName().replace('.', '/') + ".class");
        classPath.addAll(shippedLibraries());
        classPath.addAll(List.of(System.getProperty("java.class.path").split(File.pathSeparator)));

        List<String> findings = analyze(classes, classPath);

        assertThat(findings).anyMatch(finding -> finding.contains("NP_ALWAYS_NULL") && finding.contains("PlantedBug"));
        assertThat(findings).filteredOn(finding -> !finding.contains("PlantedBug"))
                .as("Fix these findings, or explain in spotbugs-exclusions.xml why they are no bugs").isEmpty();
    }

    private static List<String> analyze(List<String> classes, Set<String> classPath) throws IOException, InterruptedException {
        Path work = Files.createDirectories(Path.of("target", "spotbugs"));
        Path report = work.resolve("findings.txt");
        Path log = work.resolve("spotbugs.log");
        Process process = new ProcessBuilder(CheapJvm.command("-Xms512m", "-Xmx2g", "-cp", System.getProperty("java.class.path"),
                "edu.umd.cs.findbugs.FindBugs2", "-medium", "-longBugCodes", "-nested:false",
                "-exclude", "src/test/resources/spotbugs-exclusions.xml",
                "-auxclasspathFromFile", Files.write(work.resolve("class-path.txt"), classPath).toString(),
                "-analyzeFromFile", Files.write(work.resolve("classes.txt"), classes).toString()))
                .redirectOutput(report.toFile()).redirectError(log.toFile()).start();
        try {
            assertThat(process.waitFor()).as("SpotBugs' exit code; see %s", log).isZero();
        } finally {
            process.destroyForcibly();
        }
        assertThat(Files.readString(log)).doesNotContain("errors occurred during analysis");
        return Files.readAllLines(report);
    }

    /** Returns the files of a top-level class and of its nested classes. */
    private static List<String> classesOf(Path type) throws IOException {
        assertThat(Path.of(type + ".class")).as("SpotBugs needs all modules compiled").exists();
        try (Stream<Path> files = Files.list(type.getParent())) {
            return files.map(Path::toString).filter(file -> file.equals(type + ".class") || file.startsWith(type + "$")).sorted().toList();
        }
    }

    /** The build lists the jars of each archive when it writes the SBOM. */
    private static List<String> shippedLibraries() throws IOException {
        List<String> jars = new ArrayList<>();
        for (Path module : Modules.below(CHECKOUT)) {
            if (Files.exists(module.resolve("src/build/archive.properties"))) {
                Path list = module.resolve("target/libraries.tsv");
                assertThat(list).as("SpotBugs needs the libraries of every archive").exists();
                Files.readAllLines(list).stream().map(line -> line.split("\t")[4]).filter(file -> file.endsWith(".jar")).forEach(jars::add);
            }
        }
        return jars;
    }
}
