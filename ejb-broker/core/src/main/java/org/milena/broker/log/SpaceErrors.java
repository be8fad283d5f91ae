package org.milena.broker.log;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;

/**
 * Distinguishes the errors of a full disk from those of a failed disk. Java exposes only an error's message, which the operating system localizes.
 */
final class SpaceErrors {

    private static final String NO_SPACE = "No space left on device";
    /** The English messages of ENOSPC and EDQUOT, and the message of ENOSPC in the locale of this process. */
    private static final List<String> MESSAGES = List.of(NO_SPACE, "Disk quota exceeded", localizedMessage());

    private SpaceErrors() {
    }

    /** Returns a {@link Disk.FullException} if the error means that the disk is full, and the error itself otherwise. */
    static IOException translate(IOException error) {
        String message = String.valueOf(error.getMessage());
        return !(error instanceof Disk.FullException) && MESSAGES.stream().anyMatch(message::contains) ? new Disk.FullException(message, error)
                : error;
    }

    /** Obtains the localized message of ENOSPC by writing to {@code /dev/full}, a Linux device that is always full. */
    private static String localizedMessage() {
        try (FileChannel full = FileChannel.open(Path.of("/dev/full"), StandardOpenOption.WRITE)) {
            full.write(ByteBuffer.allocate(1));
        } catch (IOException | RuntimeException e) {
            String message = e.getMessage();
            if (message != null && !message.isBlank() && !message.contains("/dev/full")) {
                return message;
            }
        }
        return NO_SPACE;
    }
}
