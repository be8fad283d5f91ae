package org.milena.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** No module is missed, however deep it is. */
class ModulesTest {

    private static Path module(Path directory, String pom) throws IOException {
        Files.writeString(Files.createDirectories(directory).resolve("pom.xml"), pom);
        return directory;
    }

    @Test
    void deepModulesAreListedAndAnUnlistedOneFails(@TempDir Path root) throws IOException {
        module(root, "<module>a</module>");
        Path first = module(root.resolve("a"), "<module>b</module>");
        Path second = module(first.resolve("b"), "<module>c</module>");
        Path third = module(second.resolve("c"), "");
        assertThat(Modules.below(root)).containsExactly(root, first, second, third);

        Path forgotten = module(second.resolve("d"), "");
        assertThatIllegalStateException().isThrownBy(() -> Modules.below(root)).withMessageContaining(forgotten.toString());
    }
}
