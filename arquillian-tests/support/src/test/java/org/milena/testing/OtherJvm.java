package org.milena.testing;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Path;

/** A second process that reserves ports or takes the machine lock, prints a line, and holds what it has until it is closed. */
final class OtherJvm implements AutoCloseable {
    private final Process process;
    private final BufferedReader output;

    OtherJvm(String action, String argument) throws IOException {
        process = new ProcessBuilder(CheapJvm.command("-cp", System.getProperty("java.class.path"), OtherJvm.class.getName(), action, argument))
                .redirectError(ProcessBuilder.Redirect.DISCARD).start();
        output = process.inputReader();
    }

    public static void main(String[] args) throws Exception {
        if (args[0].equals("ports")) {
            System.out.println(Ports.reserveBlock(Integer.parseInt(args[1])));
            System.in.read();
        } else {
            MachineLock lock = new MachineLock(Path.of(args[1]));
            lock.acquire(args[0].equals("exclusive"));
            System.out.println("acquired");
            System.in.read();
            lock.release();
        }
    }

    String readLine() throws IOException {
        return output.readLine();
    }

    boolean hasPrinted() throws IOException {
        return output.ready();
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
