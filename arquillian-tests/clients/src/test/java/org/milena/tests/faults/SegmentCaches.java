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

/** Has the segment caches of a cluster off, on, or wiped at random moments, as {@code -Dmilena.cluster.cache=} says. */
final class SegmentCaches implements AutoCloseable {

    /** Wiped is the default: a cache is on for most of that time, and off for some. */
    enum Mode { OFF, ON, WIPED }

    private static final String LIMIT = "milena.segment.cache.bytes";
    private static final int PATIENCE_MS = 5_000;
    /** Longer than a broker takes to notice a new limit. */
    private static final long OFF_MS = 2_000;
    private static final int LONGEST_ON_MS = 30_000;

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
        // Without "always", a warm page cache would keep readers away from what is stored.
        ConfigEntry forAll = mode == Mode.OFF ? new ConfigEntry(LIMIT, "0") : new ConfigEntry("milena.segment.cache.always", "true");
        alter("", forAll, new AlterConfigsOptions());
        if (mode == Mode.WIPED) {
            wiper.execute(this::wipe);
        }
    }

    private void wipe() {
        String node = String.valueOf(1 + random.nextInt(nodes));
        try {
            limit(node, "0");
            wipes.incrementAndGet();
            TimeUnit.MILLISECONDS.sleep(OFF_MS);
            limit(node, "-1");
        } catch (ExecutionException struck) {
            // That node, or the database, is away: the cache stays as it is until its next turn.
        } catch (InterruptedException closed) {
            return;
        }
        wiper.schedule(this::wipe, random.nextInt(LONGEST_ON_MS), TimeUnit.MILLISECONDS);
    }

    private void limit(String node, String bytes) throws ExecutionException, InterruptedException {
        alter(node, new ConfigEntry(LIMIT, bytes), new AlterConfigsOptions().timeoutMs(PATIENCE_MS));
    }

    private void alter(String node, ConfigEntry entry, AlterConfigsOptions options) throws ExecutionException, InterruptedException {
        admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.BROKER, node),
                List.of(new AlterConfigOp(entry, AlterConfigOp.OpType.SET))), options).all().get();
    }

    /** Whether the mode has had its effect. */
    boolean hasStruck() {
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
