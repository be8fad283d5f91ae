package org.milena.tests.orders;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.OutputStream;
import java.io.PrintStream;
import java.net.ConnectException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jboss.byteman.agent.submit.ScriptText;
import org.jboss.byteman.agent.submit.Submit;
import org.milena.tests.server.LocalServer;

/** An agent in the server's JVM that does nothing until it is given rules. */
final class Byteman {

    private Byteman() {
    }

    /** Of the server's JVM. */
    static String option() {
        String jar = Sample.jar(org.jboss.byteman.agent.Main.class).toString();
        return "-javaagent:" + jar + "=listener:true,address:127.0.0.1,port:" + LocalServer.SPARE_PORT + ",boot:" + jar;
    }

    /** Gives the agent a rule, until it is told to delete it. */
    static Submit submit(String name, String rule) throws Exception {
        Submit byteman = new Submit("127.0.0.1", LocalServer.SPARE_PORT, new PrintStream(OutputStream.nullOutputStream()));
        byteman.addScripts(List.of(new ScriptText(name, rule)));
        return byteman;
    }

    /** On WildFly, from now on: for each pass of the recovery manager a line with the name of the thread that makes it. As soon as the server has an agent. */
    static void noteRecovery(LocalServer server, Path file) throws Exception {
        String rule = """
            RULE passes of recovery
            CLASS com.arjuna.ats.internal.arjuna.recovery.PeriodicRecovery
            METHOD doWorkInternal
            AT ENTRY
            IF TRUE
            DO openTrace("passes", "%s"), traceln("passes", Thread.currentThread().getName())
            ENDRULE
            """.formatted(file);
        server.await("Byteman", () -> {
            try {
                submit("passes of recovery", rule);
                return true;
            } catch (ConnectException e) {
                return false; // the JVM is starting
            }
        });
    }

    /**
     * Has the JVM halted by what {@code load} makes it do.
     *
     * @param visit the how-manieth to the point
     */
    static void haltAt(Point point, int visit, LocalServer server, Path directory, Runnable load) throws Exception {
        Path mark = directory.resolve(point + "." + System.nanoTime());
        halt(point, point.rule(visit, mark), mark, server, load);
    }

    /** Has the JVM halted when so many threads stand at the point together. */
    static void haltAllAt(Point point, int threads, LocalServer server, Path directory, Runnable load) throws Exception {
        Path mark = directory.resolve(point + "." + System.nanoTime());
        halt(point, point.rule(threads, mark) + point.barrier(), mark, server, load);
    }

    private static void halt(Point point, String rules, Path mark, LocalServer server, Runnable load) throws Exception {
        Submit byteman = submit(point.name(), rules);
        CompletableFuture<ProcessHandle> end = server.process().onExit();
        load.run();
        try {
            server.await("the end of the server at " + point, end::isDone);
        } catch (AssertionError e) {
            throw new AssertionError(point + " was not reached: " + byteman.listAllRules() + byteman.deleteAllRules(), e);
        }
        assertThat(mark).as("made by what has ended the server").exists();
    }
}
