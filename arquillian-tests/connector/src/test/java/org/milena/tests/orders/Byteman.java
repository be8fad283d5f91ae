package org.milena.tests.orders;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.ConnectException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jboss.byteman.agent.submit.ScriptText;
import org.jboss.byteman.agent.submit.Submit;
import org.milena.testing.Ports;
import org.milena.testing.server.AppServer;

/** An agent in the server's JVM that does nothing until it is given rules. */
public final class Byteman {

    /** One server at a time has an agent. */
    private static final int PORT = Ports.reserve();
    /** Payara's bundles, among them the transaction manager, see only the delegated packages of the boot class path. */
    private static final String BOOT_DELEGATION = "-Dorg.osgi.framework.bootdelegation=oracle.sql,oracle.sql.*,oracle.jdbc,oracle.jdbc.*,"
            + "jdk.internal.reflect,jdk.internal.reflect.*,jdk.net,org.jboss.byteman.*";

    private Byteman() {
    }

    public static void install(AppServer server) {
        String jar = Sample.jar(org.jboss.byteman.agent.Main.class).toString();
        server.jvmOptions().add("-javaagent:" + jar + "=listener:true,address:127.0.0.1,port:" + PORT + ",boot:" + jar);
        if (!AppServer.isWildFly()) {
            server.jvmOptions().add(BOOT_DELEGATION);
        }
    }

    /** Gives the agent a rule that applies from the server's next start on. */
    static void submitAtStart(AppServer server, String rule) throws IOException {
        Path script = Files.writeString(server.directory().resolve("start.btm"), rule);
        server.jvmOptions().replaceAll(option -> option.contains("=listener:true,") ? option + ",script:" + script : option);
    }

    /** Gives the agent a rule, until it is told to delete it. */
    static Submit submit(String name, String rule) throws Exception {
        Submit byteman = new Submit("127.0.0.1", PORT, new PrintStream(OutputStream.nullOutputStream()));
        byteman.addScripts(List.of(new ScriptText(name, rule)));
        return byteman;
    }

    /** On WildFly, from now on: for each pass of the recovery manager a line with the name of the thread that makes it. As soon as the server has an agent. */
    static void noteRecovery(AppServer server, Path file) throws Exception {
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
    public static void haltAt(Point point, int visit, AppServer server, Runnable load) throws Exception {
        Path mark = server.directory().resolve(point + "." + System.nanoTime());
        halt(point, point.rule(visit, mark), mark, server, load);
    }

    /** Has the JVM halted when so many threads stand at the point together. */
    static void haltAllAt(Point point, int threads, AppServer server, Runnable load) throws Exception {
        Path mark = server.directory().resolve(point + "." + System.nanoTime());
        halt(point, point.rule(threads, mark) + point.barrier(), mark, server, load);
    }

    private static void halt(Point point, String rules, Path mark, AppServer server, Runnable load) throws Exception {
        Submit byteman = submit(point.name(), rules);
        load.run();
        try {
            server.awaitExit();
        } catch (AssertionError e) {
            throw new AssertionError(point + " was not reached: " + byteman.listAllRules() + byteman.deleteAllRules(), e);
        }
        assertThat(mark).as("made by what has ended the server").exists();
    }
}
