package org.milena.tests.linkage;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipOutputStream;
import org.apache.tools.ant.BuildException;
import org.apache.tools.ant.Project;
import org.apache.tools.ant.Task;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the build's task, as the EAR's module compiled it, on libraries that it must refuse. */
class LicenceRulesIT {

    @ParameterizedTest
    @CsvSource({
        "Acme Licence,            has an unknown licence",
        "'',                      has an unknown licence",
        "Apache-2.0;Acme Licence, declares several licences",
        "MIT,                     requires its copyright notice",
        "MPL 2.0,                 requires directions to its source code"})
    void failsTheBuild(String licences, String message, @TempDir Path repository) throws Exception {
        Path directory = Files.createDirectories(repository.resolve("acme/widget/1"));
        Files.writeString(directory.resolve("widget-1.pom"), Stream.of(licences.split(";")).filter(name -> !name.isEmpty())
                .map(name -> "<license><name>" + name + "</name></license>")
                .collect(Collectors.joining("", "<project><licenses>", "</licenses></project>")));
        Path jar = directory.resolve("widget-1.jar");
        new ZipOutputStream(Files.newOutputStream(jar)).close();
        Project project = new Project();
        project.setBaseDir(repository.toFile());
        project.setProperty("checkout", "../..");
        project.setProperty("repository", repository.toString());
        project.setProperty("acme:widget:jar", jar.toString());
        project.addReference("maven.runtime.classpath", new org.apache.tools.ant.types.Path(project, jar.toString()));

        URL[] classes = {Path.of("../../ear/target/packaging").toUri().toURL()};
        try (URLClassLoader loader = new URLClassLoader(classes, getClass().getClassLoader())) {
            Task task = (Task) loader.loadClass("DescribeArchive").getConstructor().newInstance();
            task.setProject(project);
            assertThatThrownBy(task::execute).isInstanceOf(BuildException.class).hasMessageContainingAll("acme:widget:1", message);
        }
    }
}
