package org.milena.broker.transaction;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InvalidRegularExpression;
import org.apache.kafka.common.errors.NotCoordinatorException;
import org.apache.kafka.common.message.DescribeTransactionsResponseData;
import org.apache.kafka.common.message.DescribeTransactionsResponseData.TopicData;
import org.apache.kafka.common.message.ListTransactionsRequestData;
import org.apache.kafka.common.message.ListTransactionsResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.Message;
import org.apache.kafka.common.protocol.types.RawTaggedField;
import org.milena.broker.coordinator.CoordinatorRuntime;
import org.milena.broker.time.BrokerClock;
import org.milena.broker.transaction.CoordinatorMessages.Action;
import org.milena.broker.transaction.HangingTransactions.Owner;
import org.milena.common.regex.RegexLimits;

/** What administrators ask (KIP-664, KIP-994, KIP-1152). Answers rest on committed state only, and on a confirmed epoch. */
final class TransactionQueries {

    /** Follows the description of a branch that a restore has left in doubt. It is empty. */
    private static final int RESTORED_TAG = 10_001;

    private final CoordinatorRuntime<TransactionCoordinatorShard> runtime;
    private final ToIntFunction<String> partitionFor;
    private final BrokerClock clock;
    private final IntFunction<CompletableFuture<Void>> flushState;
    private final OtherCoordinators others;

    /** @param flushState see {@link TransactionDurability#flushState} */
    TransactionQueries(CoordinatorRuntime<TransactionCoordinatorShard> runtime, ToIntFunction<String> partitionFor, BrokerClock clock,
                       IntFunction<CompletableFuture<Void>> flushState, OtherCoordinators others) {
        this.runtime = runtime;
        this.partitionFor = partitionFor;
        this.clock = clock;
        this.flushState = flushState;
        this.others = others;
    }

    CompletableFuture<List<DescribeTransactionsResponseData.TransactionState>> describe(List<String> transactionalIds) {
        List<CompletableFuture<DescribeTransactionsResponseData.TransactionState>> parts = transactionalIds.stream().map(this::describe).toList();
        return CompletableFuture.allOf(parts.toArray(CompletableFuture[]::new))
                .thenApply(done -> parts.stream().map(CompletableFuture::join).toList());
    }

    private CompletableFuture<DescribeTransactionsResponseData.TransactionState> describe(String transactionalId) {
        if (transactionalId.isEmpty()) {
            return CompletableFuture.completedFuture(described(transactionalId, Errors.INVALID_REQUEST));
        }
        return runtime.read(partitionFor.applyAsInt(transactionalId), List.of(transactionalId), shard -> describe(shard, transactionalId))
                .exceptionally(e -> described(transactionalId, TransactionCoordinator.error(e)));
    }

    private static DescribeTransactionsResponseData.TransactionState described(String transactionalId, Errors error) {
        return new DescribeTransactionsResponseData.TransactionState().setTransactionalId(transactionalId).setErrorCode(error.code());
    }

    private static DescribeTransactionsResponseData.TransactionState describe(TransactionCoordinatorShard shard, String transactionalId) {
        TransactionMetadata transaction = shard.transaction(transactionalId);
        if (transaction == null) {
            return described(transactionalId, Errors.TRANSACTIONAL_ID_NOT_FOUND);
        }
        DescribeTransactionsResponseData.TransactionState answer = described(transactionalId, Errors.NONE)
                .setProducerId(transaction.producerId()).setProducerEpoch(transaction.producerEpoch())
                .setTransactionState(transaction.state().stateName())
                // What KIP-939 has for a transaction that only its owner ends.
                .setTransactionTimeoutMs(transaction.isInDoubt() ? Integer.MAX_VALUE : transaction.timeoutMs())
                .setTransactionStartTimeMs(transaction.startTimeMs());
        describeBranch(transaction, answer);
        for (TopicPartition partition : shard.openPartitions(transactionalId)) {
            TopicData topic = answer.topics().find(partition.topic());
            if (topic == null) {
                topic = new TopicData().setTopic(partition.topic());
                answer.topics().add(topic);
            }
            topic.partitions().add(partition.partition());
        }
        return answer;
    }

    /** In words, as a tagged field that Kafka's tools pass over, whose the transaction is. */
    private static void describeBranch(TransactionMetadata transaction, Message answer) {
        Branch branch = transaction.branch();
        if (branch != null) {
            String when = branch.preparedTimeMs() < 0 ? "" : ", prepared at " + Instant.ofEpochMilli(branch.preparedTimeMs());
            String text = "XA branch " + branch.xid() + " of " + branch.resourceManager() + when
                    + (branch.isInDoubt() ? ", in doubt" : ", " + branch.outcome());
            answer.unknownTaggedFields().add(new RawTaggedField(BranchTags.FIRST, text.getBytes(StandardCharsets.UTF_8)));
        }
        if (transaction.restored() && transaction.isInDoubt()) {
            answer.unknownTaggedFields().add(new RawTaggedField(RESTORED_TAG, new byte[0]));
        }
    }

    /** Transactions of all partitions that are led here; an error when one is not loaded yet. */
    CompletableFuture<ListTransactionsResponseData> list(ListTransactionsRequestData request) {
        ListTransactionsResponseData response = new ListTransactionsResponseData();
        Set<TransactionState> states = new HashSet<>();
        for (String name : request.stateFilters()) {
            TransactionState state = TransactionState.named(name);
            if (state == null) {
                response.unknownStateFilters().add(name);
            } else {
                states.add(state);
            }
        }
        Predicate<String> ids = ids(request.transactionalIdPattern());
        long now = clock.millis();
        return all(runtime.partitions(), true, shard -> {
            List<ListTransactionsResponseData.TransactionState> found = new ArrayList<>();
            shard.forEach((id, transaction) -> {
                if ((request.producerIdFilters().isEmpty() || request.producerIdFilters().contains(transaction.producerId()))
                        && (request.stateFilters().isEmpty() || states.contains(transaction.state()))
                        && (request.durationFilter() < 0 || now - transaction.startTimeMs() > request.durationFilter()) && ids.test(id)) {
                    ListTransactionsResponseData.TransactionState listed = new ListTransactionsResponseData.TransactionState().setTransactionalId(id)
                            .setProducerId(transaction.producerId()).setTransactionState(transaction.state().stateName());
                    describeBranch(transaction, listed);
                    found.add(listed);
                }
            });
            return found;
        }).thenApply(parts -> {
            parts.forEach(response.transactionStates()::addAll);
            return response;
        }).exceptionally(e -> new ListTransactionsResponseData().setErrorCode(TransactionCoordinator.error(e).code()));
    }

    /** Reads the shards as they are; see {@link UnfinishedState}. */
    CompletableFuture<UnfinishedState> observeUnfinished() {
        List<CompletableFuture<UnfinishedState>> shards = runtime.partitions().stream()
                .map(partition -> runtime.observe(partition, TransactionQueries::unfinishedIn)).toList();
        return CompletableFuture.allOf(shards.toArray(CompletableFuture[]::new)).thenApply(done -> {
            List<UnfinishedState> loaded = shards.stream().map(CompletableFuture::join).filter(Objects::nonNull).toList();
            return new UnfinishedState(flat(loaded.stream().map(UnfinishedState::transactions).toList()),
                    flat(loaded.stream().map(UnfinishedState::branches).toList()), loaded.size() == shards.size());
        });
    }

    private static UnfinishedState unfinishedIn(TransactionCoordinatorShard shard) {
        List<DescribeTransactionsResponseData.TransactionState> unfinished = new ArrayList<>();
        shard.forEach((id, transaction) -> {
            TransactionState state = transaction.state();
            if (state == TransactionState.ONGOING || state == TransactionState.PREPARE_COMMIT || state == TransactionState.PREPARE_ABORT) {
                unfinished.add(describe(shard, id));
            }
        });
        return new UnfinishedState(unfinished, shard.branches().waiting(), true);
    }

    /** RE2/J: linear time, whatever the pattern. */
    private static Predicate<String> ids(String pattern) {
        if (pattern == null || pattern.isEmpty()) {
            return id -> true;
        }
        RegexLimits.violation(pattern).ifPresent(violation -> {
            throw new InvalidRegularExpression("Transaction ID pattern is not a valid regular expression: " + violation + ".");
        });
        try {
            return Pattern.compile(pattern)::matches;
        } catch (PatternSyntaxException e) {
            throw new InvalidRegularExpression(String.format("Transaction ID pattern `%s` is not a valid regular expression: %s.", pattern,
                    e.getMessage()));
        }
    }

    /**
     * Whose these producer ids are, or were last.
     *
     * @param partitions how many {@code __transaction_state} has
     * @param ofOurs     false: the others no coordinator knows any more; fails unless all could say. True: those that are led here say
     */
    CompletableFuture<Map<Long, Owner>> owners(Set<Long> producerIds, int partitions, boolean ofOurs) {
        CompletableFuture<List<TransactionRecord>> found = !ofOurs ? everywhere(Action.FIND_OWNERS, producerIds, partitions)
                : all(IntStream.range(0, partitions).boxed().toList(), true, shard -> find(shard, Action.FIND_OWNERS, producerIds))
                        .thenApply(TransactionQueries::flat);
        return found.thenApply(all -> {
            Map<Long, Owner> owners = new HashMap<>();
            all.forEach(each -> LongStream.of(each.value().previousProducerId(), each.value().producerId()).filter(producerIds::contains)
                    .forEach(producerId -> owners.put(producerId, new Owner(each.transactionalId(), each.value()))));
            return owners;
        });
    }

    /**
     * The branches of a resource manager that are in doubt or whose heuristic outcome is not forgotten; fails unless all coordinators
     * could say (rules 16). All that the answer rests on is on disk.
     *
     * @param partitions how many {@code __transaction_state} has
     */
    CompletableFuture<List<RecoveredBranch>> branches(String resourceManager, int partitions) {
        return everywhere(Action.LIST_WAITING_BRANCHES, Set.of(), partitions).thenApply(all -> all.stream().map(RecoveredBranch::of).filter(each ->
                resourceManager == null || each.branch().resourceManager().equals(resourceManager)).toList());
    }

    /** The branches that are just being voted on, in doubt, or decided and not carried out everywhere; fails unless all coordinators could say. */
    CompletableFuture<List<RecoveredBranch>> unfinished(int partitions) {
        return everywhere(Action.LIST_UNFINISHED_BRANCHES, Set.of(), partitions).thenApply(all -> all.stream().map(RecoveredBranch::of).toList());
    }

    /** Like {@link #unfinished}, for the controller. Each coordinator has read its deletion marks, so no later vote misses them (rules 23). */
    CompletableFuture<List<RecoveredBranch>> unfinishedBeforeDeletion(int partitions) {
        Action question = others.supportsDeletionMarks() ? Action.LIST_BRANCHES_BEFORE_DELETION : Action.LIST_UNFINISHED_BRANCHES;
        return everywhere(question, Set.of(), partitions).thenApply(all -> all.stream().map(RecoveredBranch::of).toList());
    }

    /** This broker's part of another broker's {@link #unfinishedBeforeDeletion}. */
    CompletableFuture<List<TransactionRecord>> hereAfterReadingMarks(List<Integer> partitions) {
        return others.readDeletionMarks().thenCompose(done -> here(Action.LIST_UNFINISHED_BRANCHES, Set.of(), partitions));
    }

    private CompletableFuture<List<TransactionRecord>> everywhere(Action question, Set<Long> producerIds, int partitions) {
        Map<Integer, List<Integer>> byBroker = IntStream.range(0, partitions).boxed()
                .collect(Collectors.groupingBy(others::remoteCoordinator));
        List<CompletableFuture<List<TransactionRecord>>> parts = byBroker.entrySet().stream().map(each -> each.getKey() < 0
                ? here(question, producerIds, each.getValue()) : others.query(each.getKey(), question, each.getValue(), producerIds)).toList();
        return CompletableFuture.allOf(parts.toArray(CompletableFuture[]::new))
                .thenApply(done -> flat(parts.stream().map(CompletableFuture::join).toList()));
    }

    /** Asks partitions that this broker coordinates. Where there are others, each is asked afterwards whether it knows a newer coordinator. */
    CompletableFuture<List<TransactionRecord>> here(Action question, Set<Long> producerIds, List<Integer> partitions) {
        CompletableFuture<List<TransactionRecord>> found = all(partitions, false, shard -> find(shard, question, producerIds))
                .thenApply(TransactionQueries::flat);
        return !others.canTakeOver()
                && question != Action.LIST_WAITING_BRANCHES ? found : found.thenCompose(all -> CompletableFuture.allOf(partitions.stream()
                .map(flushState::apply).toArray(CompletableFuture[]::new)).thenApply(done -> all));
    }

    private static List<TransactionRecord> find(TransactionCoordinatorShard shard, Action question, Set<Long> producerIds) {
        if (question != Action.FIND_OWNERS) {
            return (question == Action.LIST_WAITING_BRANCHES ? shard.branches().waiting() : shard.branches().unfinished()).stream()
                    .map(RecoveredBranch::record)
                    .toList();
        }
        List<TransactionRecord> owners = new ArrayList<>();
        shard.forEach((id, transaction) -> {
            if (producerIds.contains(transaction.previousProducerId()) || producerIds.contains(transaction.producerId())) {
                owners.add(new TransactionRecord(id, transaction));
            }
        });
        return owners;
    }

    private static <T> List<T> flat(List<List<T>> parts) {
        return parts.stream().flatMap(List::stream).toList();
    }

    /** @param ofOurs partitions that are no longer led here count as empty */
    private <T> CompletableFuture<List<T>> all(List<Integer> partitions, boolean ofOurs, Function<TransactionCoordinatorShard, T> question) {
        List<CompletableFuture<T>> parts = new ArrayList<>();
        for (int partition : partitions) {
            CompletableFuture<T> part = runtime.read(partition, null, question);
            parts.add(!ofOurs ? part : part.exceptionally(e -> {
                Throwable cause = Errors.maybeUnwrapException(e);
                if (cause instanceof NotCoordinatorException) {
                    return null;
                }
                throw new CompletionException(cause);
            }));
        }
        return CompletableFuture.allOf(parts.toArray(CompletableFuture[]::new))
                .thenApply(done -> parts.stream().map(CompletableFuture::join).filter(Objects::nonNull).toList());
    }
}
