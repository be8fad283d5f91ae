package org.milena.benchmarks.artemis;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.activemq.artemis.core.config.Configuration;
import org.apache.activemq.artemis.core.config.impl.ConfigurationImpl;
import org.apache.activemq.artemis.core.io.aio.AIOSequentialFileFactory;
import org.apache.activemq.artemis.core.server.JournalType;
import org.apache.activemq.artemis.core.server.embedded.EmbeddedActiveMQ;
import org.milena.benchmarks.server.Checkout;
import org.milena.benchmarks.server.Daemon;

/** A standalone Artemis on the suite's class path. Its journal is set up as by {@code artemis create}, and it authenticates no client. */
public final class ArtemisBroker {

    /** The collector's options of its start script. */
    private static final List<String> OPTIONS = List.of("-Xms1g", "-Xmx1g", "-XX:+UseG1GC", "-XX:+UseStringDeduplication");
    private static final int PROBES = 250;
    private static final int PROBE_BYTES = 4_096;

    private ArtemisBroker() {
    }

    static Daemon in(Path directory, int port) throws IOException {
        try (InputStream library = ArtemisBroker.class.getResourceAsStream("/lib/linux-x86_64/libartemis-native-64.so")) {
            Files.copy(Objects.requireNonNull(library), Files.createDirectories(directory).resolve("libartemis-native-64.so"));
        }
        ProcessBuilder command = new ProcessBuilder(Daemon.JAVA, "-Djava.library.path=" + directory,
                "-Djava.util.logging.config.file=" + Checkout.built("arquillian-tests/benchmarks/suite/target/classes/logging.properties"));
        command.command().addAll(OPTIONS);
        command.command().addAll(Daemon.optionsOfThisJdk());
        command.command().addAll(List.of(ArtemisBroker.class.getName(), String.valueOf(port)));
        command.environment().put("CLASSPATH", Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .map(entry -> Path.of(entry).toAbsolutePath().toString()).collect(Collectors.joining(File.pathSeparator)));
        return new Daemon(command.directory(directory.toFile()), port, directory.resolve("console.log"));
    }

    /** Takes the port, and runs in the working directory until it is killed. */
    public static void main(String[] arguments) throws Exception {
        if (!AIOSequentialFileFactory.isSupported()) {
            throw new IllegalStateException("Artemis' journal needs libaio on x86-64. Debian 12 has it in the package libaio1");
        }
        Configuration configuration = new ConfigurationImpl().setSecurityEnabled(false).setJournalType(JournalType.ASYNCIO)
                .setJournalBufferTimeout_AIO(syncNanos()).setJournalPoolFiles(10).setMaxDiskUsage(-1)
                .addAcceptorConfiguration("tcp", "tcp://127.0.0.1:" + arguments[0] + "?protocols=CORE");
        new EmbeddedActiveMQ().setConfiguration(configuration).start();
        Thread.currentThread().join();
    }

    /** The journal gathers records for as long as the disk takes to flush one block that exists. */
    private static int syncNanos() throws IOException {
        try (FileChannel file = FileChannel.open(Path.of("probe"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            file.write(ByteBuffer.allocate(PROBES * PROBE_BYTES));
            file.force(true);
            long startNanos = System.nanoTime();
            for (long block = 0; block < PROBES; block++) {
                file.write(ByteBuffer.allocate(PROBE_BYTES), block * PROBE_BYTES);
                file.force(false);
            }
            return (int) ((System.nanoTime() - startNanos) / PROBES);
        }
    }
}
