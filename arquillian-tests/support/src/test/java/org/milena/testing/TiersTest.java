package org.milena.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The second tier skips modules whose POM sets {@code milena.first-tier-only}, so a {@link SecondTier} test there would never run in CI. */
class TiersTest {
    private static final Pattern MODULE = Pattern.compile("<module>(.+?)</module>");
    private static final Pattern TAG = Pattern.compile("^ *(@\\w+ +)*@SecondTier\\b", Pattern.MULTILINE);

    @Test
    void noModuleThatTheSecondTierSkipsHasATestForIt() throws IOException {
        List<Path> skipped = skippedModules(MachineSharing.checkout(Path.of("").toAbsolutePath()));
        assertThat(skipped).isNotEmpty();
        for (Path module : skipped) {
            try (Stream<Path> files = Files.walk(module.resolve("src/test/java"))) {
                for (Path source : files.filter(Files::isRegularFile).toList()) {
                    assertThat(TAG.matcher(Files.readString(source)).find())
                            .withFailMessage("%s is in the second tier: remove milena.first-tier-only from the module's POM", source).isFalse();
                }
            }
        }
    }

    private static List<Path> skippedModules(Path module) throws IOException {
        String pom = Files.readString(module.resolve("pom.xml"));
        List<Path> skipped = new ArrayList<>();
        if (pom.contains("<milena.first-tier-only>true<")) {
            skipped.add(module);
        }
        for (MatchResult child : MODULE.matcher(pom).results().toList()) {
            skipped.addAll(skippedModules(module.resolve(child.group(1))));
        }
        return skipped;
    }
}
