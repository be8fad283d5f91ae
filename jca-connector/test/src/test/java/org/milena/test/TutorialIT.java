package org.milena.test;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.testing.SecondTier;

/** Builds the first tutorial from its own text. The result stays in {@code target/shop.war}. */
@SecondTier
class TutorialIT {

    @Test
    void theTutorialPassesItsTestsAndBundlesOnlyTheCdiLayer(@TempDir Path scratch) throws IOException {
        CodeBlocks page = CodeBlocks.of("start/first-bean.md");
        Path war = Path.of("target", "shop.war");
        try (MavenProject project = new MavenProject(scratch)) {
            project.write("pom.xml", page.in("xml").get(0));
            project.write("src/main/resources/META-INF/persistence.xml", page.in("xml").get(1));
            for (String source : page.in("java")) {
                project.addSource(source);
            }

            assertThat(project.run("package")).contains("Tests run: 2, Failures: 0, Errors: 0, Skipped: 0")
                    .doesNotContain("The POM for org.milena");
            Files.copy(project.resolve("target/shop.war"), war, StandardCopyOption.REPLACE_EXISTING);
        }
        try (ZipFile archive = new ZipFile(war.toFile())) {
            List<String> files = archive.stream().filter(entry -> !entry.isDirectory()).map(ZipEntry::getName).toList();
            assertThat(files).filteredOn(name -> name.startsWith("WEB-INF/") && !name.endsWith(".class")).containsExactlyInAnyOrder(
                    "WEB-INF/classes/META-INF/persistence.xml",
                    "WEB-INF/lib/milena-cdi-" + MavenProject.VERSION + ".jar", "WEB-INF/lib/milena-connector-spi-" + MavenProject.VERSION + ".jar");
        }
    }
}
