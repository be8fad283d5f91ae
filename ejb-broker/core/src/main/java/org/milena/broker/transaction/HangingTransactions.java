package org.milena.broker.transaction;

import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;

/**
 * Ends the transactions that nobody else will (Kafka's hanging transactions, KIP-664): a power cut left their records in a partition, and took from their
 * coordinator that they were open, or from the partition the marker. So records may get to the disk before it is there that their transaction is open.
 */
public final class HangingTransactions {

    static final String TORN_BY_POWER_CUT = "a part of it was lost in a power failure";

    private static final System.Logger LOG = System.getLogger(HangingTransactions.class.getName());

    /**
     * A transaction that was found open in a partition when that was loaded, and whose coordinator has not been heard of since.
     *
     * @param producerEpoch of its records
     */
    public record Unconfirmed(TopicPartition partition, long producerId, short producerEpoch) {
    }

    /** The partitions that this broker leads, those of {@code __consumer_offsets} included. */
    public interface Partitions {

        /** Never blocks. */
        List<Unconfirmed> unconfirmed();

        /**
         * Writes a marker in the epoch after that of the records; never blocks.
         *
         * @return completed once the marker is on disk; exceptionally: it was confirmed or ended meanwhile, or tried again later
         */
        CompletableFuture<Void> end(Unconfirmed hanging, boolean commit);
    }

    /** The transactional id that a producer id is of, or was of last. */
    record Owner(String transactionalId, TransactionMetadata transaction) {
    }

    /**
     * By producer id.
     *
     * @param all whether who has no owner here has none
     */
    record Owners(Map<Long, Owner> found, boolean all) {

        boolean sayOf(Unconfirmed hanging) {
            return all || found.containsKey(hanging.producerId());
        }
    }

    /** What its coordinator makes of it. */
    enum Fate {
        /** It ends it. */
        KNOWN,
        /** It does not know that this partition is part of it, and would let its producer commit the others. */
        TORN,
        /** It has committed it. */
        COMMITTED,
        /** Nobody can commit it any more. */
        LOST
    }

    private final TransactionCoordinator coordinator;
    private final Partitions partitions;
    private final AtomicBoolean underWay = new AtomicBoolean();

    public HangingTransactions(TransactionCoordinator coordinator, Partitions partitions) {
        this.coordinator = coordinator;
        this.partitions = partitions;
    }

    /** Asks all coordinators about what is unconfirmed, and ends what hangs. Called again and again; any thread; never blocks. */
    public void check() {
        List<Unconfirmed> found = partitions.unconfirmed();
        if (!found.isEmpty() && underWay.compareAndSet(false, true)) {
            Set<Long> producerIds = found.stream().map(Unconfirmed::producerId).collect(Collectors.toSet());
            coordinator.owners(producerIds).thenCompose(owners -> end(found.stream().filter(owners::sayOf).toList(), owners.found())).whenComplete((done, error) -> {
                underWay.set(false);
                if (error != null) {
                    LOG.log(Level.DEBUG, "Cannot determine yet whether " + found.size() + " transactions are hanging", error);
                }
            });
        }
    }

    private CompletionStage<Void> end(List<Unconfirmed> found, Map<Long, Owner> owners) {
        Map<Fate, List<Unconfirmed>> fates = found.stream().collect(Collectors.groupingBy(each -> fate(owners.get(each.producerId()), each)));
        List<CompletableFuture<?>> ends = new ArrayList<>();
        fates.getOrDefault(Fate.COMMITTED, List.of()).forEach(each -> ends.add(end(each, true)));
        fates.getOrDefault(Fate.LOST, List.of()).forEach(each -> ends.add(end(each, false)));
        if (!fates.containsKey(Fate.COMMITTED)) { // a fenced id no longer says what it committed last
            List<Unconfirmed> still = fates.containsKey(Fate.TORN) ? partitions.unconfirmed() : List.of(); // its producer may have ended it meanwhile
            fates.getOrDefault(Fate.TORN, List.of()).stream().filter(still::contains)
                    .forEach(each -> ends.add(fence(owners.get(each.producerId()))));
        }
        return CompletableFuture.allOf(ends.toArray(CompletableFuture[]::new));
    }

    /** The next check finds lost what its producer had open. */
    private CompletableFuture<?> fence(Owner owner) {
        return coordinator.fenceTorn(owner.transactionalId(), owner.transaction());
    }

    private CompletableFuture<Void> end(Unconfirmed hanging, boolean commit) {
        return partitions.end(hanging, commit).handle((done, error) -> {
            if (error == null) {
                LOG.log(Level.WARNING, "Ended a hanging transaction of producer {0} (epoch {1,number,#}) in {2}, which a power failure can leave "
                        + "behind: its coordinator {3}", String.valueOf(hanging.producerId()), hanging.producerEpoch(), hanging.partition(),
                        commit ? "has committed it" : "has no record of it, so it is aborted");
            } else {
                LOG.log(Level.DEBUG, "The transaction of producer " + hanging.producerId() + " in " + hanging.partition() + " was not ended", Errors.maybeUnwrapException(error));
            }
            return null;
        });
    }

    /** @param owner null when no coordinator knows the producer */
    static Fate fate(Owner owner, Unconfirmed of) {
        if (owner == null) {
            return Fate.LOST;
        }
        TransactionMetadata transaction = owner.transaction();
        boolean sameId = transaction.producerId() == of.producerId();
        boolean current = sameId && transaction.producerEpoch() == of.producerEpoch();
        boolean next = sameId && transaction.producerEpoch() == of.producerEpoch() + 1;
        boolean decided = transaction.state().isDecided();
        if ((current || next && decided) && transaction.partitions().contains(of.partition())) {
            return Fate.KNOWN;
        }
        if (current && !decided && !transaction.isBound()) {
            return Fate.TORN;
        }
        boolean overflown = transaction.previousProducerId() == of.producerId() && transaction.producerEpoch() == 0
                && of.producerEpoch() == Short.MAX_VALUE - 1;
        boolean committed = transaction.isCommit() && transaction.clientTransactionVersion() >= TransactionMetadata.EPOCH_BUMP;
        return committed && (next || overflown) ? Fate.COMMITTED : Fate.LOST;
    }
}
