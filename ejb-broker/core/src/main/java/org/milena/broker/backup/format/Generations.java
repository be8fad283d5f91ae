package org.milena.broker.backup.format;

import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.milena.broker.objects.ObjectContent;
import org.milena.broker.objects.ObjectMissingException;
import org.milena.broker.objects.ObjectStore;

/**
 * The objects by which one cluster succeeds another with the same id. Each restore starts a generation with the next number, and a cluster that
 * finds a later one than its own refuses writes. Nothing blocks.
 */
public final class Generations {

    /** The objects of a generation, in the order of their creation. Only the first and the last are always there. */
    public enum Mark {
        /** The previous generation must refuse writes. */
        FENCE,
        /** It has noticed that. */
        FENCED,
        /** It has written its last point, which this {@link Origin} names. */
        FINAL,
        /** Standby nodes must stop at this {@link Origin}. */
        PROMOTION,
        /** A server has imported this {@link Origin}. */
        START
    }

    /** Generation 0 is the cluster that was never restored, and has no marks. */
    public record Generation(long number, Set<Mark> marks) {

        public boolean has(Mark mark) {
            return marks.contains(mark);
        }

        /** Whether its promotion has begun, and no server has started yet. */
        public boolean isPending() {
            return number > 0 && !has(Mark.START);
        }
    }

    /**
     * The point from which a generation starts.
     *
     * @param token           identifies the import that has written this
     * @param epochFloor      the generation's first leader epoch
     * @param producerIdFloor its producer ids are higher
     */
    public record Origin(PointId point, long timeMs, long token, int epochFloor, long producerIdFloor) {

        public static Origin of(PointId point, long timeMs) {
            return new Origin(point, timeMs, 0, 0, 0);
        }
    }

    private static final Pattern NAME = Pattern.compile("(\\d{1,18})/(fence|fenced|final|promotion|start)");

    private final ObjectStore store;
    private final String prefix;
    private final Supplier<CompletableFuture<List<BackupBucket.Chain>>> chains;

    Generations(ObjectStore store, String prefix, Supplier<CompletableFuture<List<BackupBucket.Chain>>> chains) {
        this.store = store;
        this.prefix = prefix;
        this.chains = chains;
    }

    private String key(long generation, Mark mark) {
        return prefix + generation + "/" + mark.name().toLowerCase(Locale.ROOT);
    }

    /** The latest first; the last is generation 0. A mark that the bucket has lost still counts if a later one or a chain implies it. */
    public CompletableFuture<List<Generation>> list() {
        return store.list(prefix, Integer.MAX_VALUE).thenCombine(chains.get(), (keys, written) -> {
            NavigableMap<Long, Set<Mark>> marks = new TreeMap<>(Map.of(0L, new HashSet<>()));
            keys.stream().map(key -> NAME.matcher(key.substring(prefix.length()))).filter(Matcher::matches).forEach(name ->
                    marks.computeIfAbsent(Long.valueOf(name.group(1)), number -> new HashSet<>())
                            .add(Mark.valueOf(name.group(2).toUpperCase(Locale.ROOT))));
            written.stream().map(chain -> chain.id().generation()).filter(number -> number > 0)
                    .forEach(number -> marks.computeIfAbsent(number, any -> new HashSet<>()).add(Mark.START));
            marks.values().stream().filter(each -> each.contains(Mark.START)).forEach(each -> each.add(Mark.FENCE));
            marks.entrySet().removeIf(each -> each.getKey() > 0 && !each.getValue().contains(Mark.FENCE)); // left by a cancellation
            return marks.descendingMap().entrySet().stream().map(each -> new Generation(each.getKey(), Set.copyOf(each.getValue()))).toList();
        });
    }

    public CompletableFuture<Generation> latest() {
        return list().thenApply(all -> all.get(0));
    }

    public CompletableFuture<Boolean> has(long generation, Mark mark) {
        return store.readIfExists(key(generation, mark)).thenApply(Optional::isPresent);
    }

    /** Whether the generation before this one must refuse writes. It takes one request while that is not so. */
    public CompletableFuture<Boolean> fencesPredecessor(long generation) {
        String marks = prefix + generation + "/";
        return store.list(marks, Integer.MAX_VALUE)
                .thenApply(keys -> keys.contains(key(generation, Mark.FENCE)) || keys.contains(key(generation, Mark.START)));
    }

    /** For a mark without an origin. */
    public CompletableFuture<Void> create(long generation, Mark mark) {
        return store.create(key(generation, mark), BackupBucket.MARKER).thenRun(() -> { });
    }

    /** Completes with the origin that the mark has afterwards, which is another one if it existed already. */
    public CompletableFuture<Origin> create(long generation, Mark mark, Origin origin) {
        Encoder out = new Encoder();
        origin.point.write(out);
        out.number(origin.timeMs).number(origin.token).number(origin.epochFloor).number(origin.producerIdFloor);
        return store.create(key(generation, mark), ObjectContent.of(out.seal()))
                .thenCompose(created -> created ? CompletableFuture.completedFuture(origin) : origin(generation, mark));
    }

    public CompletableFuture<Origin> origin(long generation, Mark mark) {
        String key = key(generation, mark);
        return store.read(key).thenApply(bytes -> Decoder.unseal("Object " + key, bytes))
                .thenApply(Generations::readOrigin);
    }

    private static Origin readOrigin(Decoder in) {
        PointId point = PointId.read(in);
        long timeMs = in.number();
        long token = in.number();
        int epochFloor = in.integer();
        long producerIdFloor = in.number();
        return new Origin(point, timeMs, token, epochFloor, producerIdFloor);
    }

    /** Empty if the mark is damaged or missing. */
    public CompletableFuture<Optional<Origin>> findOrigin(long generation, Mark mark) {
        return BackupException.ifDamaged(ObjectMissingException.unlessMissing(origin(generation, mark)),
                damage -> CompletableFuture.completedFuture(Optional.empty()));
    }

    /** Removes a pending generation. The fence goes last, so that no write is accepted while a final point is still named. */
    public CompletableFuture<Void> cancel(long generation) {
        return store.delete(Stream.of(Mark.PROMOTION, Mark.FINAL, Mark.FENCED).map(mark -> key(generation, mark)).toList())
                .thenCompose(done -> store.delete(List.of(key(generation, Mark.FENCE))));
    }
}
