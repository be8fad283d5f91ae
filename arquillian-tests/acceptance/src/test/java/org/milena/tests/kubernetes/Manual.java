package org.milena.tests.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.regex.Pattern;

/** The code blocks of the manual's page, so that the tests run what a reader would. */
final class Manual {

    private static final Pattern BLOCK = Pattern.compile("(?s)```\\w+\n(.*?)```");

    private Manual() {
    }

    /** The only block that contains the text. */
    static String block(String text) throws IOException {
        List<String> blocks = BLOCK.matcher(Files.readString(Commands.CHECKOUT.resolve("docs/operate/kubernetes.md"))).results()
                .map(block -> block.group(1)).filter(block -> block.contains(text)).toList();
        assertThat(blocks).as("the blocks with " + text).hasSize(1);
        return blocks.get(0);
    }
}
