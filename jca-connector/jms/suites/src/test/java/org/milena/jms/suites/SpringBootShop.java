package org.milena.jms.suites;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.milena.testing.CheapJvm;
import org.milena.testing.process.ExternalProcess;

/** The application of docs/develop/spring-boot.md, built from the page's text with this build's jars. */
final class SpringBootShop {

    private static final Path PAGE = Path.of("../../../docs/develop/spring-boot.md");
    private static final String VERSION = System.getProperty("milena.version");
    private static final Map<String, String> JARS = Map.of("milena-jms", "../jar/target/milena-jms.jar",
            "milena-jdbc", "../../jdbc/target/milena-jdbc-" + VERSION + ".jar");

    private final Path directory;
    private final String classPath;

    SpringBootShop(Path directory) throws IOException {
        this.directory = directory;
        Path classes = Files.createDirectories(directory.resolve("classes"));
        Files.writeString(classes.resolve("application.properties"), blocks("properties").get(0));
        classPath = classes + File.pathSeparator + String.join(File.pathSeparator, JARS.values()) + File.pathSeparator + resolveLibraries();
        List<String> arguments = new ArrayList<>(List.of("-proc:none", "-parameters", "-cp", classPath, "-d", classes.toString(),
                "src/test/projects/spring-boot/OrdersFromInput.java"));
        for (String source : blocks("java")) {
            String name = source.replaceFirst("(?s).*?public class (\\w+).*", "$1");
            arguments.add(Files.writeString(directory.resolve(name + ".java"), source).toString());
        }
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments.toArray(String[]::new))).as("javac's exit code").isZero();
    }

    static List<String> blocks(String language) throws IOException {
        return Pattern.compile("(?ms)^```" + language + "\n(.*?)^```").matcher(Files.readString(PAGE)).results().map(each -> each.group(1)).toList();
    }

    /** Has Maven resolve the page's POM, except for Milena's jars, which are not installed. */
    private String resolveLibraries() throws IOException {
        String pom = blocks("xml").get(0);
        for (String artifact : JARS.keySet()) {
            String dependency = "<dependency><groupId>org.milena</groupId><artifactId>" + artifact + "</artifactId><version>" + VERSION
                    + "</version></dependency>";
            assertThat(pom).contains(dependency);
            pom = pom.replace(dependency, "");
        }
        Path result = directory.resolve("libraries");
        List<String> command = new ArrayList<>(List.of(Path.of(System.getProperty("milena.test.maven.home"), "bin", "mvn").toString(), "-B", "-ntp",
                "-f", Files.writeString(directory.resolve("pom.xml"), pom).toString(), "-Dmdep.outputFile=" + result, "dependency:build-classpath",
                "-Dmaven.repo.local=" + System.getProperty("milena.test.maven.repository")));
        if (System.getProperty("milena.test.maven.mode").equals("offline=true")) {
            command.add("--offline");
        }
        try (ExternalProcess maven = ExternalProcess.start(command, Map.of("MAVEN_OPTS", String.join(" ", CheapJvm.OPTIONS)))) {
            maven.awaitSuccess(Duration.ofMinutes(10));
        }
        return Files.readString(result).strip();
    }

    /** Returns when the application has started. Its recovery scans every second, and rolls back what it has seen for two. */
    ExternalProcess start(List<String> jvmOptions) {
        List<String> command = CheapJvm.command("-cp", classPath, "-Dnarayana.log-dir=" + logDirectory(), "-Dnarayana.periodic-recovery-period=1",
                "-Dnarayana.recovery-backoff-period=1", "-DJTAEnvironmentBean.orphanSafetyInterval=2000");
        command.addAll(jvmOptions);
        command.add("com.acme.Shop");
        ExternalProcess process = ExternalProcess.start(command, Map.of());
        try {
            process.await("the start", ExternalProcess.PATIENCE, lines -> lines.stream().anyMatch(line -> line.contains("Started Shop")));
        } catch (AssertionError e) {
            process.close();
            throw e;
        }
        return process;
    }

    Path logDirectory() {
        return directory.resolve("transactions");
    }

    /** The transactions in Narayana's log. A crash just as it starts to write one leaves an empty file, which it ignores. */
    List<Path> loggedTransactions() throws IOException {
        try (Stream<Path> files = Files.walk(logDirectory())) {
            return files.filter(file -> file.getParent().endsWith("AtomicAction") && file.toFile().length() > 0).toList();
        }
    }
}
