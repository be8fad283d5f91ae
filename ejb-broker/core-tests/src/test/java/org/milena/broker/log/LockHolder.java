package org.milena.broker.log;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.milena.testing.CheapJvm;

/** Another process that takes a lock. */
final class LockHolder {

    private LockHolder() {
    }

    /** Returns once it has the lock, which it holds until it is destroyed. */
    static Process start(Path file) throws IOException {
        Process process = process(file, true);
        if (!"locked".equals(process.inputReader().readLine())) {
            throw new IOException("No lock on " + file);
        }
        return process;
    }

    /** What it says: locked, or refused. */
    static String run(Path file, boolean hold) throws IOException {
        return process(file, hold).inputReader().readLine();
    }

    private static Process process(Path file, boolean hold) throws IOException {
        return new ProcessBuilder(CheapJvm.command("-cp", System.getProperty("java.class.path"),
                LockHolder.class.getName(), file.toString(), String.valueOf(hold))).redirectError(ProcessBuilder.Redirect.INHERIT).start();
    }

    public static void main(String[] arguments) throws Exception {
        try (FileChannel channel = FileChannel.open(Path.of(arguments[0]), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            System.out.println(channel.tryLock() == null ? "refused" : "locked");
            if (Boolean.parseBoolean(arguments[1])) {
                System.in.read(); // until nobody is at the other end
            }
        }
    }
}
