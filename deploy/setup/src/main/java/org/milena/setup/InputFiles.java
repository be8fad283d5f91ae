package org.milena.setup;

import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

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
        byte[] content = bytes(file);
        return new String(content, utf16(content).orElse(UTF_8)).replace("\ufeff", "");
    }

    static String password(Path file) {
        return text(file).lines().findFirst().filter(line -> !line.isEmpty())
                .orElseThrow(() -> new SetupException(file + " has no password in its first line."));
    }

    /** The encoding of content that begins with a UTF-16 byte order mark. */
    static Optional<Charset> utf16(byte[] content) {
        return Stream.of(UTF_16LE, UTF_16BE).filter(each -> content.length >= 2 && new String(content, 0, 2, each).equals("\ufeff")).findFirst();
    }
}
