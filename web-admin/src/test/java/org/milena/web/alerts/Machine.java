package org.milena.web.alerts;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.milena.broker.Broker;
import org.milena.broker.BrokerEnvironment;
import org.milena.broker.config.BrokerConfig;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.platform.JvmPlatform;
import org.milena.broker.resource.FileDescriptors;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.broker.testing.SkippingClock;
import org.milena.testing.Wait;

/** One broker on a machine that runs out of disk space, file descriptors or heap, and the states that follow. */
final class Machine implements Stage, AutoCloseable {

    private final SkippingClock clock = new SkippingClock();
    private final SimulatedDisks disks = new SimulatedDisks();
    /** Stands for a low {@code ulimit -n}. The open descriptors are real. */
    private final long descriptorLimit = 2 * FileDescriptors.PROCESS.open() + 1_000;
    private final List<FileChannel> leaked = new ArrayList<>();
    private final Path directory;
    private final Broker broker;
    private double free = SimulatedDisks.NORMALLY_FREE;

    Machine(Path directory) {
        this.directory = directory;
        JvmPlatform platform = new JvmPlatform(Thread::new, clock, disks) {
            @Override
            public FileDescriptors descriptors() {
                return new FileDescriptors() {
                    @Override
                    public long limit() {
                        return descriptorLimit;
                    }

                    @Override
                    public long open() {
                        return PROCESS.open();
                    }
                };
            }
        };
        InMemoryMetadataStore store = new InMemoryMetadataStore();
        BrokerConfig config = BrokerConfig.of(Map.of("milena.data.dir", directory.resolve("data").toString(), "listeners", "PLAINTEXT://127.0.0.1:0",
                "milena.segment.cache.bytes", "0", "milena.log.dir.min.free", "1000000"));
        broker = new Broker(new BrokerEnvironment(config, platform, () -> store, Optional::empty, null));
        EmbeddedBroker.startAllStages(broker);
    }

    static AlertScene<Machine> disksAndDescriptors() {
        return new AlertScene<>("a filling disk and leaked files", Duration.ofMinutes(31), Duration.ofMinutes(61), List.of(
                State.of(Machine.class, "MilenaDiskFillingUp", "", "At the rate of the last hour, log directory .* is full in")
                        .prepare(machine -> machine.fill(0)).keepUp(machine -> machine.fill(0.005)).growing("milena_log_directory_usable_bytes"),
                State.of(Machine.class, "MilenaFileDescriptorsLow", "", "file descriptors").enter(Machine::leak).leave(Machine::closeLeaked)));
    }

    /** Takes more than a minute of real time, because the time of the collections is real. */
    static AlertScene<Machine> garbageCollection() {
        return new AlertScene<>("a process that collects garbage", Duration.ZERO, Duration.ofMinutes(6), List.of(
                State.of(Machine.class, "MilenaGarbageCollectionHigh", "", "spends \\d+% of its time in garbage collection").keepUp(machine -> {
                    for (int i = 0; i < 20; i++) {
                        System.gc();
                    }
                }).growing("jvm_gc_collection_seconds_sum")));
    }

    /** Uses a fraction of the disk, but never more than half of it in all, and waits until the broker has noticed. */
    private void fill(double fraction) throws IOException {
        Path logs = broker.logs().directories().iterator().next().path();
        free = Math.max(0.5, free - fraction);
        disks.setFree(logs, free);
        long usable = disks.usableSpace(logs);
        Wait.until("the free space is sampled", () -> {
            broker.diskSpace().sample();
            return broker.diskSpace().states().get(0).usableBytes() == usable;
        });
    }

    private void leak() throws IOException {
        Path file = Files.createFile(directory.resolve("leaked"));
        for (long open = FileDescriptors.PROCESS.open(); open < descriptorLimit * 0.95; open++) {
            leaked.add(FileChannel.open(file));
        }
    }

    private void closeLeaked() throws IOException {
        for (FileChannel channel : leaked) {
            channel.close();
        }
    }

    @Override
    public Broker console() {
        return broker;
    }

    @Override
    public Map<Integer, Optional<Broker>> targets() {
        return Map.of(1, Optional.of(broker));
    }

    @Override
    public void skip(long milliseconds) {
        clock.skip(milliseconds);
    }

    @Override
    public Path directory() {
        return directory;
    }

    @Override
    public void close() throws IOException {
        closeLeaked();
        broker.close();
    }
}
