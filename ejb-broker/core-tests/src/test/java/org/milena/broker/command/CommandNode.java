package org.milena.broker.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import org.milena.broker.access.FaultyAccessStore;
import org.milena.broker.config.BrokerConfig;
import org.milena.broker.log.clean.LogCleaner;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.objects.ObjectStore;
import org.milena.broker.platform.JvmPlatform;
import org.milena.broker.platform.Platform;
import org.milena.broker.platform.Resources;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.broker.testing.FaultyBucket;
import org.milena.broker.testing.SkippingClock;
import org.milena.broker.testing.UnsyncedDisk;
import org.milena.testing.Wait;

/** A data directory in which the commands run, and in which a broker can then start. */
final class CommandNode {

    /** A command on a thread of its own. */
    record Running(Thread thread, FutureTask<Integer> exitCode, StringWriter output) {

        void awaitOutput(String text) {
            Wait.forValue(text, output::toString, printed -> printed.contains(text));
        }

        String awaitExit(int expected) throws Exception {
            Wait.until("the end of the command", Wait.TIMEOUT, exitCode::isDone, output::toString);
            assertThat(exitCode.get()).as(output.toString()).isEqualTo(expected);
            return output.toString();
        }
    }

    final Path data;
    final Map<String, String> configs = new HashMap<>();
    final SkippingClock clock = new SkippingClock();
    Installation.Kind kind = Installation.Kind.STANDALONE;
    /** Shortens the pauses between polls and retries, but not the deadlines. */
    LogCleaner.Sleeper sleeper = ms -> Thread.sleep(Math.min(ms, 20));
    final FaultyBucket bucket = new FaultyBucket();

    CommandNode(Path data, Path bucketDirectory) throws IOException {
        this.data = Files.createDirectories(data);
        configs.putAll(Map.of("milena.data.dir", data.toString(), "milena.remote.url", "file:" + bucketDirectory, "milena.backup.interval.ms", "50"));
    }

    Path databaseFile() {
        return data.resolve("milena.mv.db");
    }

    EmbeddedBroker startBroker(FaultyAccessStore users) {
        return EmbeddedBroker.startWithUsers(data, new InMemoryMetadataStore(), configs, users);
    }

    /** Returns what the command has printed. It runs with a bucket that works. */
    String run(int expectedExitCode, String line) throws Exception {
        bucket.recover();
        return launch(line).awaitExit(expectedExitCode);
    }

    Running launch(String line) {
        Platform platform = new JvmPlatform(Thread::new, clock, new UnsyncedDisk()) {
            @Override
            public ObjectStore openObjectStore(BrokerConfig config, Resources resources) {
                return bucket.wrap(super.openObjectStore(config, resources));
            }
        };
        StringWriter output = new StringWriter();
        PrintWriter writer = new PrintWriter(output, true);
        FutureTask<Integer> exitCode = new FutureTask<>(() -> new RecoveryCommands(platform, sleeper, writer, writer)
                .run(List.of(line.split(" ")), () -> new Installation(BrokerConfig.of(configs), kind, List.of(databaseFile()))));
        Thread thread = new Thread(exitCode, "command");
        thread.setDaemon(true);
        thread.start();
        return new Running(thread, exitCode, output);
    }
}
