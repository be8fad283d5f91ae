package org.milena.setup;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.milena.common.text.TextFiles;

/** Reads the small files that the command takes as input. */
final class InputFiles {

    private static final int MAX_BYTES = 4 << 20;

    private InputFiles() {
    }

    static byte[] bytes(Path file) {
        // The wrapper keeps readNBytes from seeking, which fails on a pipe such as /dev/stdin.
        try (InputStream in = new DataInputStream(Files.newInputStream(file))) {
            byte[] content = in.readNBytes(MAX_BYTES + 1);
            if (content.length > MAX_BYTES) {
                throw new SetupException(file + " is larger than 4 MiB. Check the path.");
            }
            return content;
        } catch (IOException e) {
            throw new SetupException(file + " cannot be read: " + SetupException.reason(e) + ".");
        }
    }

    /** The text, without byte order marks. */
    static String text(Path file) {
        return TextFiles.decode(bytes(file)).replace("\ufeff", "");
    }

    static String password(Path file) {
        return text(file).lines().findFirst().filter(line -> !line.isEmpty())
                .orElseThrow(() -> new SetupException(file + " has no password in its first line."));
    }
}
