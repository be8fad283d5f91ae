package org.milena.broker.operation;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InvalidMetadataException;
import org.apache.kafka.common.message.DescribeProducersRequestData;
import org.apache.kafka.common.message.DescribeProducersRequestData.TopicRequest;
import org.apache.kafka.common.message.DescribeProducersResponseData;
import org.apache.kafka.common.message.DescribeProducersResponseData.ProducerState;
import org.apache.kafka.common.message.DescribeTransactionsRequestData;
import org.apache.kafka.common.message.DescribeTransactionsResponseData;
import org.apache.kafka.common.message.DescribeTransactionsResponseData.TransactionState;
import org.apache.kafka.common.message.ListTransactionsRequestData;
import org.apache.kafka.common.message.ListTransactionsResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.milena.broker.api.WaitingBranch;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.ListQuery;
import org.milena.broker.api.operation.Page;
import org.milena.broker.api.operation.UnfinishedTransaction;
import org.milena.broker.api.operation.UnfinishedTransaction.HeldPartition;
import org.milena.broker.api.operation.UnfinishedTransaction.State;
import org.milena.broker.handler.offsets.BacklogMessages;
import org.milena.broker.handler.offsets.BacklogMessages.Backlog;

/**
 * The transactions that are not over. Their coordinators know all but one thing: whether, and from where on, they hold back the readers of a
 * partition. That the partitions' leaders are asked, by DescribeProducers, for the page that is shown only.
 */
final class UnfinishedTransactions {

    private static final String ONGOING = "Ongoing";
    private static final List<String> UNFINISHED = List.of(ONGOING, "PrepareCommit", "PrepareAbort");

    private final Addresses addresses;
    private final Coordinators coordinators;
    private final Backlogs backlogs;

    UnfinishedTransactions(Addresses addresses, Coordinators coordinators) {
        this.addresses = addresses;
        this.coordinators = coordinators;
        this.backlogs = new Backlogs(addresses);
    }

    /** A transaction, and where it may hold back readers. */
    private record Found(UnfinishedTransaction transaction, List<TopicPartition> partitions) {
    }

    /** @param branches gives all that wait; asked when the coordinators have answered, and so are loaded */
    CompletableFuture<Page<UnfinishedTransaction>> page(Caller caller, ListQuery query, Supplier<CompletableFuture<List<WaitingBranch>>> branches) {
        return coordinators.askAll(coordinator -> states(caller, coordinator)).thenCompose(states -> branches.get().thenApply(waiting ->
                all(states.stream().flatMap(List::stream).toList(), waiting))).thenCompose(all -> {
                    String search = query.search().toLowerCase(Locale.ROOT);
                    List<Found> matching = all.stream().filter(each -> matches(each.transaction(), search))
                            .sorted(Comparator.comparing((Found each) -> each.transaction().since())
                                    .thenComparing(each -> each.transaction().transactionalId())).toList();
                    List<Found> shown = matching.stream().skip(query.from()).limit(query.size()).toList();
                    return held(caller, shown).thenApply(entries -> new Page<>(entries, matching.size()));
                });
    }

    private static CompletableFuture<List<TransactionState>> states(Caller caller, Node coordinator) {
        ListTransactionsRequestData request = new ListTransactionsRequestData().setStateFilters(UNFINISHED);
        return coordinator.ask(caller, request, ListTransactionsResponseData.class).thenCompose(list -> {
            Failures.check(list.errorCode(), null);
            if (list.transactionStates().isEmpty()) {
                return CompletableFuture.completedFuture(List.of());
            }
            return coordinator.ask(caller, new DescribeTransactionsRequestData().setTransactionalIds(list.transactionStates().stream()
                    .map(ListTransactionsResponseData.TransactionState::transactionalId).toList()), DescribeTransactionsResponseData.class)
                    .thenApply(response -> response.transactionStates().stream().filter(UnfinishedTransactions::isUnfinished).toList());
        });
    }

    /** It may have ended since it was listed. */
    private static boolean isUnfinished(TransactionState state) {
        if (state.errorCode() != Errors.TRANSACTIONAL_ID_NOT_FOUND.code()) {
            Failures.check(state.errorCode(), null);
        }
        return UNFINISHED.contains(state.transactionState());
    }

    /** To the coordinators a prepared branch is an ongoing transaction as well. */
    private static List<Found> all(List<TransactionState> states, List<WaitingBranch> branches) {
        Map<String, TransactionState> byId = new HashMap<>();
        states.forEach(state -> byId.put(state.transactionalId(), state));
        List<Found> all = new ArrayList<>();
        for (WaitingBranch branch : branches) {
            boolean inDoubt = branch.state() == WaitingBranch.State.IN_DOUBT;
            TransactionState state = byId.get(branch.transactionalId());
            boolean isSame = state != null && (inDoubt || !state.transactionState().equals(ONGOING));
            if (isSame) {
                byId.remove(branch.transactionalId());
            }
            all.add(new Found(new UnfinishedTransaction(branch.transactionalId(), branch.producerId(), branch.producerEpoch(),
                    inDoubt ? State.IN_DOUBT : State.DECIDED, branch.preparedAt(), null, branch, List.of()),
                    inDoubt ? partitions(branch) : isSame ? partitions(state) : List.of()));
        }
        byId.values().forEach(state -> {
            boolean open = state.transactionState().equals(ONGOING);
            all.add(new Found(new UnfinishedTransaction(state.transactionalId(), state.producerId(), state.producerEpoch(),
                    open ? State.OPEN : State.ENDING, Instant.ofEpochMilli(state.transactionStartTimeMs()),
                    open ? Duration.ofMillis(state.transactionTimeoutMs()) : null, null, List.of()), partitions(state)));
        });
        return all;
    }

    /** Who is limited to some topics may see a branch, and not its transactional id. */
    private static List<TopicPartition> partitions(WaitingBranch branch) {
        return branch.partitions().stream().map(name -> new TopicPartition(name.substring(0, name.lastIndexOf('-')),
                Integer.parseInt(name.substring(name.lastIndexOf('-') + 1)))).toList();
    }

    private static List<TopicPartition> partitions(TransactionState state) {
        return state.topics().stream().flatMap(topic -> topic.partitions().stream().map(partition -> new TopicPartition(topic.topic(), partition)))
                .sorted(Comparator.comparing(TopicPartition::topic).thenComparing(TopicPartition::partition)).toList();
    }

    private static boolean matches(UnfinishedTransaction transaction, String search) {
        WaitingBranch branch = transaction.branch();
        Stream<String> names = branch == null ? Stream.of(transaction.transactionalId())
                : Stream.of(transaction.transactionalId(), branch.xid(), branch.resourceManager());
        return names.anyMatch(name -> name.toLowerCase(Locale.ROOT).contains(search));
    }

    // ---- what they hold back

    private CompletableFuture<List<UnfinishedTransaction>> held(Caller caller, List<Found> shown) {
        Set<TopicPartition> partitions = shown.stream().flatMap(each -> each.partitions().stream()).collect(Collectors.toSet());
        if (partitions.isEmpty()) {
            return CompletableFuture.completedFuture(shown.stream().map(Found::transaction).toList());
        }
        Map<TopicPartition, Long> places = new HashMap<>();
        partitions.forEach(partition -> places.put(partition, BacklogMessages.NO_OFFSET));
        return producers(caller, partitions).thenCombine(backlogs.of(caller, places), (producers, ends) ->
                shown.stream().map(each -> with(each.transaction(), each.partitions().stream().flatMap(partition ->
                        held(each.transaction(), partition, producers.get(partition), ends.get(partition))).toList())).toList());
    }

    /** @param producers null where nobody can say it now, likewise {@code end} */
    private static Stream<HeldPartition> held(UnfinishedTransaction transaction, TopicPartition partition, List<ProducerState> producers,
                                              Backlog end) {
        if (producers == null || end == null) {
            return Stream.of(new HeldPartition(partition.topic(), partition.partition(), -1));
        }
        return producers.stream().filter(producer -> producer.producerId() == transaction.producerId() && producer.currentTxnStartOffset() >= 0)
                .map(producer -> Math.max(0, end.end() - producer.currentTxnStartOffset()))
                .map(records -> new HeldPartition(partition.topic(), partition.partition(), records));
    }

    private static UnfinishedTransaction with(UnfinishedTransaction transaction, List<HeldPartition> held) {
        return new UnfinishedTransaction(transaction.transactionalId(), transaction.producerId(), transaction.producerEpoch(), transaction.state(),
                transaction.since(), transaction.timeout(), transaction.branch(), held);
    }

    /** Without partitions that have no leader, or another one by now. */
    private CompletableFuture<Map<TopicPartition, List<ProducerState>>> producers(Caller caller, Set<TopicPartition> partitions) {
        Map<Node, DescribeProducersRequestData> byLeader = new HashMap<>();
        for (TopicPartition partition : partitions) {
            try {
                DescribeProducersRequestData request = byLeader.computeIfAbsent(addresses.leader(partition.topic(), partition.partition()),
                        leader -> new DescribeProducersRequestData());
                TopicRequest topic = request.topics().find(partition.topic());
                if (topic == null) {
                    topic = new TopicRequest().setName(partition.topic());
                    request.topics().add(topic);
                }
                topic.partitionIndexes().add(partition.partition());
            } catch (InvalidMetadataException e) {
                // nobody leads it
            }
        }
        return Answers.ofAll(List.copyOf(byLeader.entrySet()), leader ->
                leader.getKey().ask(caller, leader.getValue(), DescribeProducersResponseData.class)).thenApply(answers -> {
                    Map<TopicPartition, List<ProducerState>> found = new HashMap<>();
                    answers.forEach(answer -> answer.topics().forEach(topic -> topic.partitions().stream()
                            .filter(partition -> partition.errorCode() == Errors.NONE.code())
                            .forEach(partition ->
                                    found.put(new TopicPartition(topic.name(), partition.partitionIndex()), partition.activeProducers()))));
                    return found;
                });
    }
}
