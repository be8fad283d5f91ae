package org.milena.testing;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A part of a page of the manual that is generated from the code. */
public final class GeneratedSection {

    private GeneratedSection() {
    }

    /** Returns a page's text with another content of the section. */
    public static String replace(String text, String name, String content) {
        String opening = "<!-- generated " + name + ": begin -->\n\n";
        int begin = text.indexOf(opening);
        int end = text.indexOf("\n<!-- generated " + name + ": end -->");
        if (begin < 0 || end < begin) {
            throw new AssertionError("The page has no generated section " + name);
        }
        return text.substring(0, begin) + opening + content + text.substring(end);
    }

    /** Fails unless the section has the expected text. With {@code -DwriteDocs=true}, writes the text instead. */
    public static void check(Path page, String name, String expected) throws IOException {
        String text = Files.readString(page);
        String current = replace(text, name, expected);
        if (Boolean.getBoolean("writeDocs")) {
            Files.writeString(page, current);
        } else if (!current.equals(text)) {
            throw new AssertionError("The section " + name + " of " + page + " is outdated. Run this test with -DwriteDocs=true.");
        }
    }
}
