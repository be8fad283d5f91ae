package org.milena.tests.faults;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.AlterConfigsOptions;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;

/** Keeps the segment caches of a cluster off or on, or wipes them at random moments, as selected by {@code -Dmilena.cluster.cache=}. */
final class SegmentCaches implements AutoCloseable {

    /** The default is WIPED, in which the caches are on, but a random one is briefly turned off from time to time. */
    enum Mode { OFF, ON, WIPED }

    private static final String CACHE_BYTES_CONFIG = "milena.segment.cache.bytes";
    private static final int ALTER_TIMEOUT_MS = 5_000;
    /** How long a cache is turned off to wipe it. Longer than a broker takes to apply a new cache size. */
    private static final long OFF_MS = 2_000;
    private static final int MAX_ON_MS = 30_000;

    private final Mode mode = Mode.valueOf(System.getProperty("milena.cluster.cache", "wiped").toUpperCase(Locale.ROOT));
    private final ScheduledExecutorService wiper = Executors.newSingleThreadScheduledExecutor();
    private final AtomicInteger wipes = new AtomicInteger();
    private final Admin admin;
    private final int nodes;
    private final Random random;

    SegmentCaches(Admin admin, int nodes, long seed) throws ExecutionException, InterruptedException {
        this.admin = admin;
        this.nodes = nodes;
        this.random = new Random(seed);
        if (mode == Mode.OFF) {
            alter(admin, "", new ConfigEntry(CACHE_BYTES_CONFIG, "0"), new AlterConfigsOptions());
        } else {
            keepInUse(admin);
        }
        if (mode == Mode.WIPED) {
            wiper.execute(this::wipe);
        }
    }

    /** While the page cache is warm, a broker would not use its segment cache, and would not start Infinispan. */
    static void keepInUse(Admin admin) throws ExecutionException, InterruptedException {
        alter(admin, "", new ConfigEntry("milena.segment.cache.always", "true"), new AlterConfigsOptions());
    }

    private void wipe() {
        String node = String.valueOf(1 + random.nextInt(nodes));
        try {
            setCacheBytes(node, "0");
            wipes.incrementAndGet();
            TimeUnit.MILLISECONDS.sleep(OFF_MS);
            setCacheBytes(node, "-1");
        } catch (ExecutionException unavailable) {
            // The node or the database is unavailable. The cache keeps its current size until this node is picked again.
        } catch (InterruptedException closed) {
            return;
        }
        wiper.schedule(this::wipe, random.nextInt(MAX_ON_MS), TimeUnit.MILLISECONDS);
    }

    private void setCacheBytes(String node, String bytes) throws ExecutionException, InterruptedException {
        alter(admin, node, new ConfigEntry(CACHE_BYTES_CONFIG, bytes), new AlterConfigsOptions().timeoutMs(ALTER_TIMEOUT_MS));
    }

    private static void alter(Admin admin, String node, ConfigEntry entry, AlterConfigsOptions options)
            throws ExecutionException, InterruptedException {
        admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.BROKER, node),
                List.of(new AlterConfigOp(entry, AlterConfigOp.OpType.SET))), options).all().get();
    }

    /** Returns false only if the mode is WIPED and no cache has been wiped yet. */
    boolean modeTookEffect() {
        return mode != Mode.WIPED || wipes.get() > 0;
    }

    @Override
    public String toString() {
        return "caches " + mode.name().toLowerCase(Locale.ROOT) + (mode == Mode.WIPED ? " " + wipes + " times" : "");
    }

    @Override
    public void close() {
        wiper.shutdownNow();
    }
}
