package org.milena.tests.zones;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.milena.tests.acceptance.cluster.Installation;

/** The code blocks of the pages in {@code docs/operate}. */
public final class Manual {

    private static final Pattern BLOCK = Pattern.compile("(?ms)^ *```\\w+\n(.*?)^ *```");

    private Manual() {
    }

    /** Returns the only block of a page that contains the marker, with the example values replaced. */
    public static String block(String page, String marker, Map<String, String> values) throws IOException {
        List<String> blocks = BLOCK.matcher(text(page)).results().map(block -> block.group(1).stripTrailing().stripIndent())
                .filter(block -> block.contains(marker)).toList();
        assertThat(blocks).as("the blocks of %s with %s", page, marker).hasSize(1);
        if (values.isEmpty()) {
            return blocks.get(0) + "\n";
        }
        Pattern examples = Pattern.compile(values.keySet().stream().map(Pattern::quote).collect(Collectors.joining("|")));
        return examples.matcher(blocks.get(0)).replaceAll(example -> Matcher.quoteReplacement(values.get(example.group()))) + "\n";
    }

    /** Returns a command that the page must have in its running text. */
    public static String inline(String page, String command) throws IOException {
        assertThat(text(page)).as(page).contains("`" + command + "`");
        return command;
    }

    private static String text(String page) throws IOException {
        return Files.readString(Installation.CHECKOUT.resolve("docs/operate").resolve(page));
    }
}
