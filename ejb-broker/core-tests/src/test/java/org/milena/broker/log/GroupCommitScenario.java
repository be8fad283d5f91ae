package org.milena.broker.log;

import static org.milena.broker.testing.ModelChecker.require;

import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.jetbrains.lincheck.datastructures.Operation;
import org.milena.broker.testing.ModelChecker;

/**
 * A flusher's thread serves a record, while another thread appends a second one and then serves as the flusher's second thread. Each waiter is
 * notified once, after its record is on disk, in the order of the log, and without the help of {@link DirectoryFlusher#close}.
 */
public final class GroupCommitScenario implements ModelChecker.Scenario {

    private static final int RECORDS = 2;
    /** The flusher asks it only whether it is online. */
    private static final FileLogDirectory DIRECTORY = openDirectory();

    private final DirectoryFlusher flusher = new DirectoryFlusher(DIRECTORY);
    private final AtomicLong logEndOffset = new AtomicLong();
    private final AtomicLong recoveryPoint = new AtomicLong();
    private final PartitionLog log = countingLog();
    /** Guarded by itself. */
    private final List<Long> acknowledged = new ArrayList<>();
    private volatile boolean wasPremature;

    public GroupCommitScenario() {
        append();
    }

    private static FileLogDirectory openDirectory() {
        LogFixture fixture = new LogFixture(new SimulatedDisk(), Path.of("/logs"));
        fixture.open();
        return fixture.log().directory();
    }

    /** A flush covers what was appended before it began. */
    private PartitionLog countingLog() {
        return (PartitionLog) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {PartitionLog.class},
                (proxy, method, arguments) -> switch (method.getName()) {
                    case "flush" -> recoveryPoint.getAndSet(logEndOffset.get());
                    case "recoveryPoint" -> recoveryPoint.get();
                    case "equals" -> proxy == arguments[0];
                    case "hashCode" -> 0;
                    default -> throw new UnsupportedOperationException(method.getName());
                });
    }

    @Operation
    public void flush() {
        flusher.run();
    }

    @Operation
    public void appendAndFlush() throws InterruptedException {
        append();
        flusher.serveWaiting();
        synchronized (acknowledged) {
            while (acknowledged.size() < RECORDS) {
                acknowledged.wait();
            }
        }
        flusher.close();
    }

    @Override
    public void verify() {
        require(!wasPremature, "a record is acknowledged only when it is on disk");
        require(acknowledged.equals(List.of(0L, 1L)), "each record is acknowledged once, in the order of the log");
    }

    private void append() {
        long offset = logEndOffset.getAndIncrement();
        flusher.await(log, offset, error -> acknowledge(offset, error));
    }

    private void acknowledge(long offset, Throwable error) {
        if (error != null || recoveryPoint.get() <= offset) {
            wasPremature = true;
        }
        synchronized (acknowledged) {
            acknowledged.add(offset);
            acknowledged.notifyAll();
        }
    }
}
