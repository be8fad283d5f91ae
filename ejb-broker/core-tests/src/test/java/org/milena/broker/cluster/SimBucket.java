package org.milena.broker.cluster;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.milena.broker.group.SimWorld;
import org.milena.broker.objects.ObjectMissingException;
import org.milena.broker.objects.ObjectStoreException;
import org.milena.broker.objects.ObjectTooShortException;
import org.milena.broker.remote.StoredManifest;

/**
 * The bucket of tiered storage in a simulation. It outlives the brokers, and several clusters may share it. A call takes effect some time after it
 * was made, whether or not its caller still runs, and its response takes more time. {@link #faults} decides what happens to each call.
 */
final class SimBucket {

    enum Operation { CREATE, READ, READ_RANGE, LIST, DELETE }

    /** What happens to one call. */
    enum Outcome {
        SUCCEEDS,
        /** It succeeds after seconds, so that later calls overtake it. */
        SLOW,
        /** It fails without any effect. */
        FAILS,
        /** It takes effect, and then fails. A deletion removes only some of its objects. */
        RESPONSE_LOST,
        /** It fails, and takes effect up to {@value SimBucket#MAX_LATE_MS} ms later. */
        LATE,
        /** It takes effect twice, as after a retry by the client library. A creation thus reports that its key is taken. */
        REPEATED,
        /** It has neither an effect nor a response until {@link SimBucket#release}. */
        HELD,
        /** A read returns other bytes than were stored. */
        DAMAGED,
        /** A creation has no effect, and reports that its key is taken. */
        SAID_TO_BE_TAKEN
    }

    /**
     * @param key     the prefix of a listing, or the first key of a deletion
     * @param content null except for a creation
     * @param length  of a ranged read
     */
    record Call(SimNode caller, Operation operation, String key, byte[] content, int length) {

        Call(SimNode caller, Operation operation, String key, byte[] content) {
            this(caller, operation, key, content, -1);
        }

        /** A read of a single byte only checks that the object exists. */
        boolean isDownload() {
            return operation == Operation.READ_RANGE && length > 1;
        }

        boolean isManifest() {
            return key.contains(StoredManifest.DIRECTORY);
        }

        boolean isSegment() {
            return SEGMENT.matcher(key).find();
        }

        boolean isChange() {
            return operation == Operation.CREATE || operation == Operation.DELETE;
        }

        boolean createsManifest() {
            return operation == Operation.CREATE && isManifest();
        }

        boolean createsSegment() {
            return operation == Operation.CREATE && isSegment();
        }
    }

    static final int MAX_LATE_MS = 10_000;
    private static final int MAX_SLOW_MS = 3_000;
    private static final Pattern SEGMENT = Pattern.compile("/\\d+-\\d+-\\p{XDigit}{16}$");

    final NavigableMap<String, byte[]> objects = new TreeMap<>();
    /** All calls so far, in the order in which they were made. */
    final List<Call> calls = new ArrayList<>();
    Function<Call, Outcome> faults = call -> Outcome.SUCCEEDS;
    /** Checks each call when it is made. */
    Consumer<Call> onCall = call -> { };
    /** Checks the bucket after each creation or deletion. */
    Consumer<Call> onChange = call -> { };
    /** Makes a creation replace an existing object, as some stores do. */
    Predicate<String> ignoresCondition = key -> false;

    final SimWorld world;
    private final Random random;
    private final List<Runnable> held = new ArrayList<>();
    private final Map<String, byte[]> everCreated = new HashMap<>();
    private long lastEffectMs = Long.MIN_VALUE;
    private Throwable violation;

    SimBucket(SimWorld world, Random random) {
        this.world = world;
        this.random = random;
    }

    /** Gives the calls that match an outcome, and lets the others succeed. */
    void when(Predicate<Call> matches, Outcome outcome) {
        faults = call -> matches.test(call) ? outcome : Outcome.SUCCEEDS;
    }

    /** Lets all later calls succeed. Those that are held stay held. */
    void recover() {
        faults = call -> Outcome.SUCCEEDS;
    }

    /** Lets the calls that are held succeed. */
    void release() {
        held.forEach(world::execute);
        held.clear();
    }

    boolean isHolding() {
        return !held.isEmpty();
    }

    /** Whether no call that was slow or late is still to take effect. */
    boolean hasNoLateCalls() {
        return world.monotonicMillis() > lastEffectMs;
    }

    List<String> keys(String prefix) {
        return List.copyOf(objects.subMap(prefix, prefix + "~").keySet());
    }

    /** Throws what a check of a call has thrown. At the time, a broker's future might have swallowed it. */
    void assertNoViolation() {
        if (violation != null) {
            throw new AssertionError(violation.getMessage(), violation);
        }
    }

    private void check(Runnable check) {
        try {
            check.run();
        } catch (AssertionError | RuntimeException e) {
            violation = violation == null ? e : violation;
        }
    }

    // ---- the calls of SimObjectStore; their futures complete on the world's thread

    CompletableFuture<Boolean> create(SimNode caller, String key, byte[] content) {
        Call call = new Call(caller, Operation.CREATE, key, content);
        return run(call, outcome -> {
            if (outcome == Outcome.SAID_TO_BE_TAKEN || objects.containsKey(key) && !ignoresCondition.test(key)) {
                return false;
            }
            // Only manifests, owners and generations are contended. Any other key belongs to one content, even after its deletion.
            byte[] before = everCreated.put(key, content);
            check(() -> Invariant.BUCKET.check(before == null || Arrays.equals(before, content)
                    || !objects.containsKey(key) && (call.isManifest() || key.contains("/owner/") || key.contains("/generation/")),
                    () -> key + " is overwritten"));
            objects.put(key, content);
            check(() -> onChange.accept(call));
            return true;
        });
    }

    /** @param length -1 for the whole object */
    CompletableFuture<byte[]> read(SimNode caller, String key, int position, int length) {
        return run(new Call(caller, length < 0 ? Operation.READ : Operation.READ_RANGE, key, null, length), outcome -> {
            byte[] stored = objects.get(key);
            if (stored == null) {
                throw new ObjectMissingException(key);
            }
            if (position + length > stored.length) {
                throw new ObjectTooShortException("Object " + key + " is too short");
            }
            byte[] bytes = Arrays.copyOfRange(stored, position, length < 0 ? stored.length : position + length);
            if (outcome == Outcome.DAMAGED && bytes.length > 0) {
                bytes[random.nextInt(bytes.length)] ^= 1;
            }
            return bytes;
        });
    }

    CompletableFuture<List<String>> list(SimNode caller, String prefix, int limit) {
        return run(new Call(caller, Operation.LIST, prefix, null), outcome -> {
            List<String> keys = new ArrayList<>(keys(prefix));
            Collections.shuffle(keys, random);
            return keys.stream().limit(limit).toList();
        });
    }

    CompletableFuture<Void> delete(SimNode caller, List<String> keys) {
        Call call = new Call(caller, Operation.DELETE, keys.get(0), null);
        return run(call, outcome -> {
            keys.stream().filter(key -> outcome != Outcome.RESPONSE_LOST || random.nextBoolean()).forEach(objects::remove);
            check(() -> onChange.accept(call));
            return null;
        });
    }

    private <T> CompletableFuture<T> run(Call call, Function<Outcome, T> effect) {
        calls.add(call);
        check(() -> onCall.accept(call));
        Outcome outcome = faults.apply(call);
        CompletableFuture<T> response = new CompletableFuture<>();
        Runnable fail = () -> response.completeExceptionally(new ObjectStoreException("The simulated bucket does not respond"));
        Runnable succeed = () -> {
            try {
                T result = effect.apply(outcome);
                after(outcome == Outcome.SLOW ? MAX_SLOW_MS : 0, () -> response.complete(result));
            } catch (ObjectStoreException e) {
                after(0, () -> response.completeExceptionally(e));
            }
        };
        call.caller().trace(() -> call.operation() + " " + call.key() + " " + outcome
                + (call.createsManifest() ? "\n" + new String(call.content(), StandardCharsets.UTF_8) : ""));
        switch (outcome) {
            case SUCCEEDS, DAMAGED, SAID_TO_BE_TAKEN -> after(0, succeed);
            case SLOW -> after(MAX_SLOW_MS, succeed);
            case FAILS -> after(0, fail);
            case HELD -> held.add(succeed);
            case RESPONSE_LOST -> after(0, () -> {
                fail.run();
                succeed.run();
            });
            case LATE -> after(0, () -> {
                fail.run();
                after(MAX_LATE_MS, succeed);
            });
            case REPEATED -> after(0, () -> {
                if (call.isChange()) {
                    effect.apply(outcome);
                }
                after(0, succeed);
            });
        }
        return response;
    }

    /** Runs an action after 1 to 10 ms, plus up to {@code maxExtraMs}. */
    private void after(int maxExtraMs, Runnable action) {
        int delayMs = 1 + random.nextInt(10 + maxExtraMs);
        if (maxExtraMs > 0) {
            lastEffectMs = Math.max(lastEffectMs, world.monotonicMillis() + delayMs);
        }
        world.schedule(delayMs, action);
    }
}
