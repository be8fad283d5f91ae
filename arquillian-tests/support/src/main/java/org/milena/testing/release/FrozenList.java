package org.milena.testing.release;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Describes a public interface, one fact a line, for comparison with the list of a release in {@code src/test/resources/release}.
 *
 * <p>Whatever a release offered must still be offered, and must not require more of its users than it did. Everything else may be added.
 * Each comparison writes the current list to {@code target/release}; a new release is frozen by copying it from there.
 */
public final class FrozenList {

    private static final String REQUIRES = " requires ";

    private final Set<String> lines = new TreeSet<>();

    /** Adds something that users may rely on. */
    public void offer(String fact) {
        lines.add(fact);
    }

    /** Adds the constants of an enum whose ordinals are sent or stored. Further constants may only follow them. */
    public void offerOrdinals(Class<?> type) {
        String name = type.getName().substring(type.getPackageName().length() + 1);
        for (Object constant : type.getEnumConstants()) {
            Enum<?> value = (Enum<?>) constant;
            offer(name + " " + value.name() + " = " + value.ordinal());
        }
    }

    /** Adds something that users of {@code subject} must supply: an abstract method, a mandatory field. */
    public void require(String subject, String requirement) {
        lines.add(subject);
        lines.add(subject + REQUIRES + requirement);
    }

    /** Compares with the file {@code name-release.txt} of each release. */
    public void assertCompatibleWith(String name, String... releases) throws IOException {
        Files.write(Files.createDirectories(Path.of("target", "release")).resolve(name + ".txt"), lines);
        for (String release : releases) {
            Path file = Path.of("src", "test", "resources", "release", name + "-" + release + ".txt");
            Set<String> released = Set.copyOf(Files.readAllLines(file));
            assertFalse(released.isEmpty(), file + " is empty");
            List<String> breaks = breaks(released);
            assertTrue(breaks.isEmpty(), () -> "Incompatible changes since release " + release + ":\n" + String.join("\n", breaks));
        }
    }

    List<String> breaks(Set<String> released) {
        Stream<String> removed = released.stream().filter(line -> !line.contains(REQUIRES) && !lines.contains(line));
        Stream<String> demanded = lines.stream()
                .filter(line -> line.contains(REQUIRES) && !released.contains(line) && released.contains(line.substring(0, line.indexOf(REQUIRES))));
        return Stream.concat(removed.map(line -> "removed or changed: " + line), demanded.map(line -> "new requirement: " + line)).sorted().toList();
    }
}
