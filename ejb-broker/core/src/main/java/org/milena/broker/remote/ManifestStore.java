package org.milena.broker.remote;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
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

    private final RemoteEnvironment environment;
    private final ObjectStore store;
    private final String partition;
    private final String manifests;
    private final AtomicReference<Manifest> known = new AtomicReference<>();

    /** @param partition the prefix of the partition's keys */
    ManifestStore(RemoteEnvironment environment, String partition) {
        this.environment = environment;
        this.store = environment.store();
        this.partition = partition;
        this.manifests = partition + "manifest/";
    }

    String key(String name) {
        return partition + name;
    }

    /** The latest manifest that this broker has read or written; null before the first. */
    Manifest known() {
        return known.get();
    }

    private Manifest remember(Manifest manifest) {
        return known.accumulateAndGet(manifest, (before, next) -> before == null || next.number() > before.number() ? next : before);
    }

    /** Finds the latest manifest. */
    CompletableFuture<Manifest> load() {
        return environment.manifestSlots().run(() -> load(READ_ATTEMPTS));
    }

    private CompletableFuture<Manifest> load(int attempts) {
        Manifest before = Objects.requireNonNullElse(known(), Manifest.NONE);
        return numbers().thenApply(BucketLayout::highest).thenCompose(number -> {
            if (number < before.number()) {
                throw DamagedObjectException.of(manifests + before.number(), "has disappeared");
            }
            return number == before.number() ? CompletableFuture.completedFuture(before) : read(number, before);
        }).thenApply(this::remember).exceptionallyCompose(error -> {
            if (!(Errors.maybeUnwrapException(error) instanceof ObjectMissingException missing)) {
                return CompletableFuture.failedFuture(error);
            }
            return attempts > 1 ? load(attempts - 1) : CompletableFuture.failedFuture(new DamagedObjectException(missing.getMessage()));
        });
    }

    private CompletableFuture<List<Long>> numbers() {
        return store.list(manifests, Integer.MAX_VALUE).thenApply(keys -> BucketLayout.numbers(manifests, keys));
    }

    private CompletableFuture<Manifest> read(long number, Manifest before) {
        Map<Long, Manifest.Page> knownPages = before.pages().stream().collect(Collectors.toMap(Manifest.Page::objectId, page -> page));
        return store.read(manifests + number).thenCompose(bytes -> {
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
     * @param changed still has the number of the manifest that it is based on
     */
    CompletableFuture<Manifest> write(Manifest changed, Manifest.Writer writer) {
        return environment.manifestSlots().run(() -> paged(changed).thenApply(paged -> paged.successor(writer)).thenCompose(this::create));
    }

    private CompletableFuture<Manifest> paged(Manifest manifest) {
        if (manifest.recent().size() <= MAX_RECENT) {
            return CompletableFuture.completedFuture(manifest);
        }
        Manifest.Page page = new Manifest.Page(environment.randomId(), List.copyOf(manifest.recent().subList(0, MAX_RECENT / 2)));
        return store.create(key(page.name()), ObjectContent.of(ManifestFormat.encode(page))).thenApply(created -> manifest.with(page));
    }

    /** A number may be free because its manifest has been deleted long ago. So a manifest counts only if there is no higher one. */
    private CompletableFuture<Manifest> create(Manifest next) {
        String key = manifests + next.number();
        byte[] bytes = ManifestFormat.encode(partition, next);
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
                    remember(next);
                    deleteOld(numbers, next.number());
                    return next;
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
