package org.milena.broker.remote;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.Errors;
import org.milena.broker.objects.ObjectContent;
import org.milena.broker.objects.ObjectMissingException;
import org.milena.broker.objects.ObjectStore;
import org.milena.broker.objects.ObjectStoreException;

/**
 * Reads and writes the manifests of one partition, and remembers the latest. Creating the next number is the compare-and-set that orders all
 * writers. Thread-safe; nothing blocks.
 */
final class ManifestStore {

    /** Another broker has written a manifest since the one that a change was based on. */
    static final class ConflictException extends ObjectStoreException {

        private static final long serialVersionUID = 1L;

        ConflictException(String message) {
            super(message);
        }
    }

    /** With more recent segments than this, the older half moves to a page. */
    static final int MAX_RECENT = 256;

    /** The manifests before the latest stay for readers that have just listed them. */
    private static final int KEPT = 3;
    private static final int READ_ATTEMPTS = 3;

    private final Slots slots;
    private final LongSupplier randomIds;
    private final Runnable onLoad;
    private final ObjectStore store;
    private final String partition;
    private final String manifests;
    private volatile Manifest known;

    /** @param partition the prefix of the partition's keys */
    ManifestStore(RemoteEnvironment environment, String partition) {
        this(environment.store(), environment.manifestSlots(), environment::randomId, environment::manifestLoaded, partition);
    }

    ManifestStore(ObjectStore store, Slots slots, LongSupplier randomIds, Runnable onLoad, String partition) {
        this.store = store;
        this.slots = slots;
        this.randomIds = randomIds;
        this.onLoad = onLoad;
        this.partition = partition;
        this.manifests = partition + "manifest/";
    }

    String key(String name) {
        return partition + name;
    }

    /** The latest manifest that this broker has read or written; null before the first. */
    Manifest known() {
        return known;
    }

    /**
     * The bucket decides, even if it has lost manifests. Only a call that has overlapped with another one may be outdated.
     *
     * @param before what was known when the call began
     */
    private synchronized Manifest remember(Manifest manifest, Manifest before) {
        if (known == before || manifest.number() > known.number()) {
            known = manifest;
        }
        return known;
    }

    /** Finds the latest manifest. */
    CompletableFuture<Manifest> load() {
        return slots.run(() -> load(READ_ATTEMPTS));
    }

    private CompletableFuture<Manifest> load(int attempts) {
        Manifest before = known;
        return numbers().thenApply(BucketLayout::highest).thenCompose(number -> number == 0 ? CompletableFuture.completedFuture(Manifest.NONE)
                : read(number, Objects.requireNonNullElse(before, Manifest.NONE))).thenApply(manifest -> {
                    onLoad.run();
                    return remember(manifest, before);
                }).exceptionallyCompose(error -> {
                    if (!(Errors.maybeUnwrapException(error) instanceof ObjectMissingException missing)) {
                        return CompletableFuture.failedFuture(error);
                    }
                    return attempts > 1 ? load(attempts - 1) : CompletableFuture.failedFuture(new DamagedObjectException(missing.getMessage()));
                });
    }

    /**
     * For a restore, which replaces the content anyway. If the latest manifest or one of its pages is damaged, the result has its id, and the content
     * of the last intact manifest, or none.
     */
    CompletableFuture<Manifest> loadDespiteDamage() {
        return load().exceptionallyCompose(error -> {
            if (!RemoteRecords.isDamage(Errors.maybeUnwrapException(error))) {
                return CompletableFuture.failedFuture(error);
            }
            return numbers().thenApply(BucketLayout::highest).thenCompose(this::withEarlierContent);
        });
    }

    private CompletableFuture<Manifest> withEarlierContent(long number) {
        return store.read(manifests + number)
                .thenCombine(lastIntact(number - 1, KEPT), (bytes, intact) -> intact.as(ManifestFormat.idOf(number, bytes), intact.writer()));
    }

    private CompletableFuture<Manifest> lastIntact(long number, int attempts) {
        return number == 0 || attempts == 0 ? CompletableFuture.completedFuture(Manifest.NONE) : read(number, Manifest.NONE).exceptionallyCompose(
                error -> RemoteRecords.isDamage(Errors.maybeUnwrapException(error)) ? lastIntact(number - 1, attempts - 1)
                        : CompletableFuture.failedFuture(error));
    }

    private CompletableFuture<List<Long>> numbers() {
        return store.list(manifests, Integer.MAX_VALUE).thenApply(keys -> BucketLayout.numbers(manifests, keys));
    }

    private CompletableFuture<Manifest> read(long number, Manifest before) {
        return store.read(manifests + number).thenCompose(bytes -> {
            if (ManifestFormat.idOf(number, bytes).equals(before.id())) {
                return CompletableFuture.completedFuture(before);
            }
            Map<Long, Manifest.Page> knownPages = Stream.concat(before.pages().stream(), before.displaced().stream().map(Manifest.Displaced::page))
                    .collect(Collectors.toMap(Manifest.Page::objectId, page -> page));
            ManifestFormat.Head head = ManifestFormat.decode(manifests + number, partition, number, bytes);
            List<CompletableFuture<Manifest.Page>> pages = head.pageIds().stream()
                    .map(id -> knownPages.containsKey(id) ? CompletableFuture.completedFuture(knownPages.get(id)) : readPage(id)).toList();
            return CompletableFuture.allOf(pages.toArray(CompletableFuture<?>[]::new))
                    .thenApply(done -> head.with(pages.stream().map(CompletableFuture::join).toList()));
        });
    }

    private CompletableFuture<Manifest.Page> readPage(long id) {
        String key = key(Manifest.Page.name(id));
        return store.read(key).thenApply(bytes -> ManifestFormat.decodePage(key, id, bytes));
    }

    /**
     * Writes a changed manifest under the next number. After a failure other than {@link ConflictException}, it may have been written or not.
     *
     * @param changed still has the id of the manifest that it is based on
     */
    CompletableFuture<Manifest> write(Manifest changed, Manifest.Writer writer) {
        return slots.run(() -> verifyBase(changed.id()).thenCompose(verified -> paged(changed))
                .thenCompose(paged -> create(paged.as(new Manifest.Id(paged.number() + 1, 0), writer))));
    }

    /** The next number is also free if the bucket has lost the manifests, or has others by now. */
    private CompletableFuture<Void> verifyBase(Manifest.Id base) {
        return base.number() == 0 ? CompletableFuture.completedFuture(null)
                : store.readIfExists(manifests + base.number()).thenAccept(bytes -> {
                    if (bytes.filter(stored -> ManifestFormat.idOf(base.number(), stored).equals(base)).isEmpty()) {
                        throw new ConflictException("Manifest " + manifests + base.number() + " is no longer the one that this leader has read");
                    }
                });
    }

    private CompletableFuture<Manifest> paged(Manifest manifest) {
        if (manifest.recent().size() <= MAX_RECENT) {
            return CompletableFuture.completedFuture(manifest);
        }
        return writePage(manifest.recent().subList(0, MAX_RECENT / 2)).thenApply(manifest::with);
    }

    /** If the key is taken, an earlier attempt of the same call should have created the object. */
    CompletableFuture<Manifest.Page> writePage(List<RemoteSegment> segments) {
        Manifest.Page page = new Manifest.Page(randomIds.getAsLong(), List.copyOf(segments));
        return store.create(key(page.name()), ObjectContent.of(ManifestFormat.encode(page)))
                .thenCompose(created -> created ? CompletableFuture.completedFuture(page) : readPage(page.objectId()));
    }

    /** A number may be free because its manifest has been deleted long ago. So a manifest counts only if there is no higher one. */
    private CompletableFuture<Manifest> create(Manifest next) {
        String key = manifests + next.number();
        byte[] bytes = ManifestFormat.encode(partition, next);
        Manifest before = known;
        return store.create(key, ObjectContent.of(bytes))
                .thenCompose(created -> created ? CompletableFuture.completedFuture(true)
                        : store.read(key).thenApply(stored -> Arrays.equals(stored, bytes)))
                .thenCompose(isOwn -> isOwn ? numbers() : CompletableFuture.failedFuture(conflict(next.number())))
                .thenApply(numbers -> {
                    if (BucketLayout.highest(numbers) != next.number()) {
                        throw BucketLayout.highest(numbers) > next.number() ? conflict(BucketLayout.highest(numbers))
                                : new ObjectStoreException("The bucket does not list " + key + " after creating it. Tiered storage needs a store "
                                        + "whose listings are consistent");
                    }
                    Manifest written = next.as(ManifestFormat.idOf(next.number(), bytes), next.writer());
                    remember(written, before);
                    deleteOld(numbers, next.number());
                    return written;
                });
    }

    private ConflictException conflict(long number) {
        return new ConflictException("Manifest " + manifests + number + " was written by another leader");
    }

    /** A failure is left to the next write. */
    private void deleteOld(List<Long> numbers, long latest) {
        List<String> old = numbers.stream().filter(number -> number < latest - KEPT).map(number -> manifests + number).toList();
        if (!old.isEmpty()) {
            store.delete(old);
        }
    }
}
