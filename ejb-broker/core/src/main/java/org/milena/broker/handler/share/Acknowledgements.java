package org.milena.broker.handler.share;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.requests.ApiError;
import org.milena.broker.share.Acknowledgement;
import org.milena.broker.share.Acknowledgement.Type;
import org.milena.broker.share.SharePartitions;
import org.milena.protocol.PrivateAcknowledgeTypes;

/** The acknowledgements of one ShareFetch or ShareAcknowledge request. Each partition succeeds or fails as a whole. */
final class Acknowledgements {

    private static final Type[] TYPES = Type.values();
    private static final Map<Byte, Type> PRIVATE_TYPES = Map.of(PrivateAcknowledgeTypes.RELEASE_UNCOUNTED, Type.RELEASE_UNCOUNTED,
            PrivateAcknowledgeTypes.RENEW_FOR_DEAD_LETTER, Type.RENEW_FOR_DEAD_LETTER, PrivateAcknowledgeTypes.EXPIRE, Type.EXPIRE);

    /** An acknowledgement batch as on the wire: one type for all of its offsets, or one for each. */
    record Batch(long firstOffset, long lastOffset, List<Byte> types, int backoffMs) {
    }

    private final Map<PartitionId, List<Batch>> batches = new LinkedHashMap<>();
    private final Map<PartitionId, CompletableFuture<ApiError>> results = new LinkedHashMap<>();
    private final boolean mayRenew;
    private final boolean privateTypes;

    /**
     * @param mayRenew     the request's {@code IsRenewAck}
     * @param privateTypes whether the request may use {@link PrivateAcknowledgeTypes}
     */
    Acknowledgements(boolean mayRenew, boolean privateTypes) {
        this.privateTypes = privateTypes;
        this.mayRenew = mayRenew;
    }

    void add(PartitionId id, List<Batch> ofPartition) {
        batches.computeIfAbsent(id, same -> new ArrayList<>()).addAll(ofPartition);
    }

    boolean isEmpty() {
        return batches.isEmpty();
    }

    /**
     * Applies the acknowledgements, and then closes the session if this is its last request. The future completes, on any thread and never
     * exceptionally, when every partition has a result.
     */
    CompletableFuture<Void> apply(SharePartitions partitions, LeaderLookup lookup, ShareSession session, boolean closesSession) {
        List<CompletableFuture<?>> all = new ArrayList<>();
        batches.forEach((id, ofPartition) -> {
            CompletableFuture<Void> applied;
            try {
                var partition = lookup.find(id);
                List<Acknowledgement> parsed = parse(ofPartition);
                applied = parsed.isEmpty() ? CompletableFuture.completedFuture(null)
                        : partitions.withLocks(session.groupId(), partition).acknowledge(session.memberId(), parsed);
            } catch (ApiException e) {
                applied = CompletableFuture.failedFuture(e);
            }
            results.put(id, applied.handle((done, error) -> error == null ? ApiError.NONE : ApiError.fromThrowable(error)));
        });
        all.addAll(results.values());
        if (closesSession) {
            all.add(session.closeAndRelease());
        }
        return CompletableFuture.allOf(all.toArray(CompletableFuture[]::new));
    }

    /** In the order of the request. Only after the future of {@link #apply} has completed. */
    Map<PartitionId, ApiError> results() {
        Map<PartitionId, ApiError> errors = new LinkedHashMap<>();
        results.forEach((id, result) -> errors.put(id, result.join()));
        return errors;
    }

    private List<Acknowledgement> parse(List<Batch> ofPartition) {
        List<Acknowledgement> parsed = new ArrayList<>();
        long previous = -1;
        for (Batch batch : ofPartition) {
            requireAscending(previous, batch.firstOffset(), batch.lastOffset());
            previous = batch.lastOffset();
            if (batch.backoffMs() < 0) {
                throw new InvalidRequestException("The backoff of an acknowledgement batch must be an INT32 that is not negative");
            }
            List<Byte> types = batch.types();
            if (types.size() != 1 && types.size() != batch.lastOffset() - batch.firstOffset() + 1) {
                throw new InvalidRequestException("An acknowledgement batch needs one type, or one for each of its offsets");
            }
            int from = 0;
            for (int i = 1; i < types.size(); i++) {
                if (!types.get(i).equals(types.get(from))) {
                    parsed.add(new Acknowledgement(batch.firstOffset() + from, batch.firstOffset() + i - 1, type(types.get(from)),
                            batch.backoffMs()));
                    from = i;
                }
            }
            parsed.add(new Acknowledgement(batch.firstOffset() + from, batch.lastOffset(), type(types.get(from)), batch.backoffMs()));
        }
        return parsed;
    }

    /** @param previous the last offset of the preceding range, or -1 */
    static void requireAscending(long previous, long first, long last) {
        if (first <= previous || last < first || last == Long.MAX_VALUE) {
            throw new InvalidRequestException("The offsets " + first + " to " + last + " are invalid: ranges must ascend and must not overlap");
        }
    }

    private Type type(byte id) {
        Type type = id >= 0 && id <= Type.RENEW.ordinal() ? TYPES[id] : privateTypes ? PRIVATE_TYPES.get(id) : null;
        if (type == null) {
            throw new InvalidRequestException("Unknown acknowledge type " + id);
        }
        if (type.renews() && !mayRenew) {
            throw new InvalidRequestException("A request that renews record locks must set IsRenewAck");
        }
        return type;
    }
}
