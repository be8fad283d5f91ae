package org.milena.web.alerts;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.milena.broker.Broker;
import org.milena.broker.BrokerEnvironment;
import org.milena.broker.config.BrokerConfig;
import org.milena.broker.log.AppendOrigin;
import org.milena.broker.log.DamagedRange;
import org.milena.broker.log.LogIntegrity;
import org.milena.broker.log.PartitionLog;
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

    static AlertScene<Machine> damageAndClock() {
        return new AlertScene<>("a flipped bit and a wrong clock", Duration.ZERO, Duration.ZERO, List.of(
                State.of(Machine.class, "MilenaLogDamaged", "", "The log of orders-0 on .* is damaged .offsets: 0-0").prepare(Machine::writeRecord)
                        .enter(Machine::flipBit).leave(Machine::flipBit),
                State.of(Machine.class, "MilenaClockDiffers", "", "The clock of .* differs from that of the metadata database")
                        .enter(machine -> machine.setDatabaseClock(Duration.ofHours(-2))).leave(machine -> machine.setDatabaseClock(Duration.ZERO))));
    }

    /** The next pass ends the state within a second, so the clock skips again and again. */
    static AlertScene<Machine> overdueScrub() {
        return new AlertScene<>("a scrub that has not run", Duration.ZERO, Duration.ZERO, List.of(
                State.of(Machine.class, "MilenaScrubOverdue", "", "The scrub has not read all of log directory")
                        .keepUp(machine -> machine.skip(Duration.ofDays(8).toMillis()))));
    }

    private void writeRecord() {
        CreateTopicsRequestData request = new CreateTopicsRequestData();
        request.topics().add(new CreateTopicsRequestData.CreatableTopic().setName("orders").setNumPartitions(1).setReplicationFactor((short) 1));
        broker.topics().createTopics(request).join();
        broker.replicas().partition("orders", 0).append(MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(clock.millis(), new byte[10]))
                .buffer(), AppendOrigin.CLIENT, 1, error -> { });
    }

    /** Flips the last bit of the record, and has the segment checked. */
    private void flipBit() throws IOException {
        PartitionLog log = broker.replicas().partition("orders", 0).log();
        Path segment = log.directory().path().resolve("orders-0/00000000000000000000.log");
        byte[] bytes = Files.readAllBytes(segment);
        bytes[bytes.length - 1] ^= 1;
        Files.write(segment, bytes, StandardOpenOption.WRITE);
        LogIntegrity.of(log).orElseThrow().checkAgain(new DamagedRange(0, 0, 0, 0, 0, ""));
    }

    private void setDatabaseClock(Duration offset) {
        broker.clock().onHeartbeat(OptionalLong.of(clock.millis() + offset.toMillis()));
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
