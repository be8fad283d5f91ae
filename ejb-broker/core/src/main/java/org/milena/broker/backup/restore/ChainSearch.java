package org.milena.broker.backup.restore;

import static org.milena.broker.backup.restore.RestoreContext.await;

import java.util.List;
import java.util.Optional;
import org.milena.broker.backup.format.BackupBucket;
import org.milena.broker.backup.format.BackupException;
import org.milena.broker.backup.format.PointHeader;

/**
 * One search among the points of a chain. Their numbers give their order. Their times ascend only between the places where the cluster's clock was
 * set back. A point that cannot be read is passed over.
 */
final class ChainSearch {

    /** A point that was read in place of a later one, unless {@code damage} is null. */
    private record Probe(Optional<PointHeader> header, BackupException.Damaged damage) {
    }

    private final BackupBucket bucket;
    private final BackupBucket.Chain chain;
    private BackupException.Damaged passedOver;

    ChainSearch(BackupBucket bucket, BackupBucket.Chain chain) {
        this.bucket = bucket;
        this.chain = chain;
    }

    /** Why the result of {@link #last} may be earlier than the wanted point. */
    Optional<BackupException.Damaged> passedOver() {
        return Optional.ofNullable(passedOver);
    }

    /** The last point in the chain's order that is of the selection's time or earlier. So it has all that an earlier point of such a time has. */
    Optional<PointHeader> last(Selection selection) {
        long high = await(bucket.lastNumber(chain.id()));
        Optional<PointHeader> found = Optional.empty();
        for (int i = chain.setBack().size(); i >= 0 && found.isEmpty(); i--) {
            long low = i == 0 ? 1 : chain.setBack().get(i - 1);
            found = lastBetween(selection.isNewest() ? Math.max(low, high) : low, high, selection.atMs());
            high = Math.min(high, low - 1);
        }
        return selection.allowsPartial() ? found : found.flatMap(this::lastComplete);
    }

    private Optional<PointHeader> lastBetween(long first, long last, long atMs) {
        Optional<PointHeader> found = Optional.empty();
        for (long low = first, high = last; low <= high;) {
            long middle = (low + high) >>> 1;
            Probe probe = readAtMost(middle);
            if (probe.header.filter(header -> header.outcomesMs() > atMs).isPresent()) {
                high = middle - 1;
            } else {
                found = probe.header;
                passedOver = probe.damage;
                low = middle + 1;
            }
        }
        return found;
    }

    private Probe readAtMost(long number) {
        BackupException.Damaged damage = null;
        for (long next = number; next > 0; next--) {
            try {
                return new Probe(Optional.of(await(bucket.point(chain.id().point(next))).header()), damage);
            } catch (BackupException.Damaged e) {
                damage = e;
            }
        }
        return new Probe(Optional.empty(), damage);
    }

    private Optional<PointHeader> lastComplete(PointHeader header) {
        if (header.isComplete()) {
            return Optional.of(header);
        }
        Probe probe = readAtMost(header.totals().lastComplete());
        passedOver = passedOver == null ? probe.damage : passedOver;
        return probe.header.flatMap(this::lastComplete);
    }

    Optional<PointHeader> lastCompleteUpTo(long number) {
        return readAtMost(Math.min(number, await(bucket.lastNumber(chain.id())))).header.flatMap(this::lastComplete);
    }

    /** The points after which the clock was set back. */
    List<PointHeader> beforeStepsBack() {
        return chain.setBack().stream().flatMap(number -> readAtMost(number - 1).header.stream()).toList();
    }
}
