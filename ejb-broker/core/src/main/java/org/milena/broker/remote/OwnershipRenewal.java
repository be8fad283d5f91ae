package org.milena.broker.remote;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.milena.broker.config.RemoteStorageKeys;
import org.milena.broker.metadata.BucketOwner;
import org.milena.broker.objects.ObjectContent;
import org.milena.broker.objects.ObjectStore;

/**
 * The controller's proof that no other cluster uses the bucket. A cluster that was cloned from a backup has the same id and the same bucket. So in
 * each round the controller stores a new token in the database, and then creates the next owner object with it. A cluster that finds another token in
 * the highest object is not the owner, until an operator claims the bucket.
 *
 * <p>A controller that has not created the highest object itself first watches it for two intervals. If the backup of a clone is as recent as that
 * object, the original thus renews first. One round runs at a time; nothing blocks.
 */
final class OwnershipRenewal {

    private static final Logger LOG = System.getLogger(OwnershipRenewal.class.getName());

    private static final int WATCH_INTERVALS = 2;
    /** The objects before the highest stay for brokers that are about to confirm them. */
    private static final int KEPT = 3;

    private final RemoteEnvironment environment;
    private final ControllerMetadata metadata;
    private final ObjectStore store;
    private final StoreProbe probe;
    private final String owners;
    /** The highest number in the bucket, and since when it has been that. */
    private volatile long watched = -1;
    private volatile long watchedSinceMs;
    /** The token of the last object that this process has tried to create. */
    private volatile String ownToken = "";

    OwnershipRenewal(RemoteEnvironment environment, ControllerMetadata metadata) {
        this.environment = environment;
        this.metadata = metadata;
        this.store = environment.store();
        this.probe = new StoreProbe(store, environment.image().clusterId());
        this.owners = environment.layout().owners();
    }

    CompletableFuture<Void> run() {
        BucketOwner state = BucketOwner.of(environment.image());
        return numbers().thenApply(BucketLayout::highest).thenCompose(highest ->
                (highest == 0 ? CompletableFuture.completedFuture("") : token(highest)).thenCompose(token -> decide(state, highest, token)));
    }

    private CompletableFuture<List<Long>> numbers() {
        return store.list(owners, Integer.MAX_VALUE).thenApply(keys -> BucketLayout.numbers(owners, keys));
    }

    private CompletableFuture<String> token(long number) {
        return store.read(owners + number).thenApply(bytes -> new String(bytes, StandardCharsets.UTF_8));
    }

    private CompletableFuture<Void> decide(BucketOwner state, long highest, String token) {
        long nowMs = environment.clock().monotonicMillis();
        if (highest != watched) {
            watched = highest;
            watchedSinceMs = nowMs;
        }
        boolean isQuiet = (nowMs - watchedSinceMs) / WATCH_INTERVALS >= environment.intervalMs();
        boolean isPending = highest > state.number() && !token.isEmpty() && token.equals(state.pendingToken());
        if (isPending || highest == state.number() && token.equals(state.token())) {
            boolean isOwn = highest == 0 || token.equals(ownToken);
            if (!isOwn && !isQuiet) {
                return state.isForeign() ? metadata.replace(state, state.withForeign(-1)).thenRun(() -> { })
                        : CompletableFuture.completedFuture(null);
            }
            // The pending object has been created, but not recorded. It is recorded together with the next pending token.
            return renew(state, isPending ? new BucketOwner(highest, token, state.generation(), "", -1, state.claimed()) : state, highest + 1);
        }
        long claim = environment.config().longValue(RemoteStorageKeys.CLAIM);
        if (claim != highest || claim == state.claimed() || !isQuiet) {
            // The pending token stays: if the bucket was only misread, its object is what shows that in a later round.
            BucketOwner foreign = new BucketOwner(state.number(), state.token(), state.generation(), state.pendingToken(), highest,
                    claim == state.claimed() ? claim : -1);
            return metadata.replace(state, foreign).thenRun(() -> { });
        }
        LOG.log(Level.WARNING, "Claiming the bucket of tiered storage, as {0}={1,number,#} requests", RemoteStorageKeys.CLAIM, claim);
        // The claim takes over the other cluster's object, so that a failure of the following steps is no different from that of any renewal.
        long next = Math.max(highest, state.generation()) + 1;
        return renew(state, new BucketOwner(highest, token, next, "", -1, claim), highest + 1);
    }

    /** @param base the state to store with the token. A token that is pending is used again, because its object may yet appear */
    private CompletableFuture<Void> renew(BucketOwner state, BucketOwner base, long number) {
        String token = base.pendingToken().isEmpty() ? Long.toHexString(environment.randomId()) + Long.toHexString(environment.randomId())
                : base.pendingToken();
        long generation = Math.max(1, base.generation());
        BucketOwner pending = new BucketOwner(base.number(), base.token(), generation, token, -1, base.claimed());
        // Storing a new number lets the brokers upload, so the store has to be verified before that.
        CompletableFuture<Void> fit = base.number() > state.number() ? probe.verify() : CompletableFuture.completedFuture(null);
        return fit.thenCompose(done -> metadata.replace(state, pending)).thenCompose(stored -> create(number, token)).thenCompose(isOwn -> !isOwn
                ? CompletableFuture.completedFuture(null) // The next round finds out whose it is.
                : probe.verify().thenCompose(verified -> numbers()).thenCompose(numbers -> record(pending, number, numbers)));
    }

    private CompletableFuture<Boolean> create(long number, String token) {
        ownToken = token;
        return store.create(owners + number, content(token))
                .thenCompose(created -> created ? CompletableFuture.completedFuture(true) : token(number).thenApply(token::equals));
    }

    private static ObjectContent content(String token) {
        return ObjectContent.of(token.getBytes(StandardCharsets.UTF_8));
    }

    /** The number may have been free because another cluster's object was deleted again, so it counts only if there is no higher one. */
    private CompletableFuture<Void> record(BucketOwner pending, long number, List<Long> numbers) {
        if (BucketLayout.highest(numbers) != number) {
            return CompletableFuture.completedFuture(null);
        }
        List<String> old = numbers.stream().filter(each -> each < number - KEPT).map(each -> owners + each).toList();
        return metadata.replace(pending, new BucketOwner(number, pending.pendingToken(), pending.generation(), "", -1, pending.claimed()))
                .thenCompose(stored -> old.isEmpty() ? CompletableFuture.completedFuture(null) : store.delete(old));
    }
}
