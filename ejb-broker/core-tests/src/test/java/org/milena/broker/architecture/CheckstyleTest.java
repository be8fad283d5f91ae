package org.milena.broker.architecture;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.puppycrawl.tools.checkstyle.Checker;
import com.puppycrawl.tools.checkstyle.ConfigurationLoader;
import com.puppycrawl.tools.checkstyle.PropertiesExpander;
import com.puppycrawl.tools.checkstyle.api.AuditEvent;
import com.puppycrawl.tools.checkstyle.api.AuditListener;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.testing.AddedSources;
import org.milena.testing.SecondTier;

/** Runs Checkstyle on the source files that were added to any module since the first release. Older files are not checked. */
@SecondTier
class CheckstyleTest {

    private static final String FIRST_RELEASE = "5d2ac41";

    @Test
    void newSourcesFollowTheRules() throws Exception {
        AddedSources sources = new AddedSources(SourceTree.root());
        assumeTrue(sources.hasHistorySince(FIRST_RELEASE),
                "Checkstyle is skipped: new files cannot be determined, because the git history has no commit " + FIRST_RELEASE);
        List<File> added = sources.since(FIRST_RELEASE).stream().map(Path::toFile).toList();

        assertThat(added).as("files added since " + FIRST_RELEASE).anyMatch(file -> file.getName().equals("CheckstyleTest.java"));
        assertThat(violations(added)).isEmpty();
    }

    @Test
    void violationsAreReported(@TempDir Path directory) throws Exception {
        Path source = Files.writeString(directory.resolve("Bad.java"), "import java.util.List;\npublic class Bad { }\n");

        assertThat(violations(List.of(source.toFile()))).hasSize(2)
                .anyMatch(violation -> violation.contains("Bad.java:1: Unused import"))
                .anyMatch(violation -> violation.contains("Missing a Javadoc"));
    }

    private static List<String> violations(List<File> files) throws Exception {
        Checker checker = new Checker();
        checker.setModuleClassLoader(Checker.class.getClassLoader());
        checker.configure(ConfigurationLoader.loadConfiguration(CheckstyleTest.class.getResource("/checkstyle.xml").toString(),
                new PropertiesExpander(new Properties())));
        ViolationCollector violations = new ViolationCollector();
        checker.addListener(violations);
        try {
            checker.process(files);
        } finally {
            checker.destroy();
        }
        return violations.texts;
    }

    /** Collects one line for each violation. */
    private static final class ViolationCollector implements AuditListener {

        private final List<String> texts = new ArrayList<>();

        @Override
        public void addError(AuditEvent event) {
            texts.add(event.getFileName() + ":" + event.getLine() + ": " + event.getMessage());
        }

        @Override
        public void addException(AuditEvent event, Throwable cause) {
            texts.add(event.getFileName() + ": " + cause);
        }

        @Override
        public void auditStarted(AuditEvent event) {
        }

        @Override
        public void auditFinished(AuditEvent event) {
        }

        @Override
        public void fileStarted(AuditEvent event) {
        }

        @Override
        public void fileFinished(AuditEvent event) {
        }
    }
}
