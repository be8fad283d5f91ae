package org.milena.tools.common;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.Charset;

/** The streams of a command. */
public record Terminal(BufferedReader in, PrintStream out, PrintStream err) {

    public static Terminal system() {
        return new Terminal(new BufferedReader(new InputStreamReader(System.in, Charset.defaultCharset())), System.out, System.err);
    }

    /** @throws ToolException unless the operator types the word */
    public void confirm(String word) throws ToolException {
        out.print("Type " + word + " to confirm: ");
        out.flush();
        String answer;
        try {
            answer = in.readLine();
        } catch (IOException e) {
            answer = null;
        }
        if (answer == null || !answer.strip().equals(word)) {
            throw new ToolException("Not confirmed: nothing was changed");
        }
    }

    /** Prints the failure, and returns the exit code. */
    public int fail(ToolException failure, String usage) {
        err.println(failure.getMessage() + ".");
        if (failure.isUsage()) {
            err.println();
            err.println(usage);
        }
        return 1;
    }
}
