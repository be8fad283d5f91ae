package org.milena.test;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/** The code blocks of a page of the manual. */
record CodeBlocks(String page) {

    /** @param path below {@code docs} */
    static CodeBlocks of(String path) throws IOException {
        return new CodeBlocks(Files.readString(Path.of("../../docs").resolve(path)));
    }

    List<String> in(String language) {
        return Pattern.compile("(?ms)^```" + language + "\n(.*?)^```").matcher(page).results().map(block -> block.group(1)).toList();
    }
}
