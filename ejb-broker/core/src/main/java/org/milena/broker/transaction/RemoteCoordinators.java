package org.milena.broker.transaction;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.CoordinatorLoadInProgressException;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTopic;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTopicCollection;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTransaction;
import org.apache.kafka.common.message.AddPartitionsToTxnResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.milena.broker.cluster.Feature;
import org.milena.broker.cluster.FeatureGate;
import org.milena.broker.cluster.InterBrokerSender;
import org.milena.broker.metadata.DeletionMarks;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.metadata.MetadataImage.TopicImage;
import org.milena.broker.transaction.CoordinatorMessages.Action;
import org.milena.protocol.message.CoordinateTransactionsRequestData;
import org.milena.protocol.message.CoordinateTransactionsResponseData;

/** Reaches the transaction coordinators of a cluster's other brokers through {@link InterBrokerSender}. */
public final class RemoteCoordinators extends OtherCoordinators {

    /** Must be at least 4, the first version of AddPartitionsToTxn that supports batched transactions and {@code verifyOnly}. */
    private static final short ADD_PARTITIONS_VERSION = 5;

    private final int brokerId;
    private final Supplier<MetadataImage> metadata;
    private final InterBrokerSender peers;
    private final Supplier<CompletableFuture<?>> stateTopicCreator;
    private final Supplier<CompletableFuture<Void>> catchUp;
    private final FeatureGate features;

    /**
     * @param stateTopicCreator creates {@code __transaction_state} if it does not exist, and completes when the metadata image contains it
     * @param catchUp           reads the metadata store, unless this broker considers itself the controller
     */
    public RemoteCoordinators(int brokerId, Supplier<MetadataImage> metadata, InterBrokerSender peers,
                              Supplier<CompletableFuture<?>> stateTopicCreator, Supplier<CompletableFuture<Void>> catchUp, FeatureGate features) {
        this.brokerId = brokerId;
        this.metadata = metadata;
        this.peers = peers;
        this.stateTopicCreator = stateTopicCreator;
        this.catchUp = catchUp;
        this.features = features;
    }

    @Override
    public TransactionAdmission admission(TransactionCoordinator local) {
        return new ClusterAdmission(local, this);
    }

    @Override
    boolean canTakeOver() {
        return true;
    }

    @Override
    CompletableFuture<?> ensureStateTopic() {
        return stateTopicCreator.get();
    }

    @Override
    boolean supportsDeletionMarks() {
        return features.isSupported(Feature.DELETION_MARKS);
    }

    @Override
    boolean supportsEarlyVotes() {
        return features.isSupported(Feature.EARLY_VOTES);
    }

    /** A controller of release 0.4 would never remove a mark, so marks count only while no such broker is registered. */
    @Override
    boolean isMarkedForDeletion(String name) {
        MetadataImage image = metadata.get();
        TopicImage topic = image.topic(name);
        return topic != null && DeletionMarks.isMarked(image, topic.id()) && supportsDeletionMarks();
    }

    @Override
    CompletableFuture<Void> readDeletionMarks() {
        return catchUp.get().handle((done, error) -> {
            // The request comes from another controller. A broker that has not noticed its replacement has read nothing.
            boolean isCurrent = error == null && metadata.get().controllerId() != brokerId;
            if (!isCurrent || !supportsDeletionMarks()) {
                throw new CoordinatorLoadInProgressException("Broker " + brokerId + " has not read the current metadata yet");
            }
            return null;
        });
    }

    @Override
    int remoteCoordinator(int partition) {
        TopicImage topic = metadata.get().topic(TransactionTopic.NAME);
        int leader = topic == null || partition >= topic.partitions().size() ? -1 : topic.partitions().get(partition).leader();
        return leader == brokerId ? -1 : leader;
    }

    /** Sends AddPartitionsToTxn to the coordinator on the given broker. See {@link TransactionAdmission#admit}. */
    CompletableFuture<Map<TopicPartition, Errors>> admit(int broker, String transactionalId, long producerId, short producerEpoch,
                                                         Collection<TopicPartition> partitions, boolean add) {
        AddPartitionsToTxnTopicCollection topics = new AddPartitionsToTxnTopicCollection();
        for (TopicPartition partition : partitions) {
            AddPartitionsToTxnTopic topic = topics.find(partition.topic());
            if (topic == null) {
                topic = new AddPartitionsToTxnTopic().setName(partition.topic()).setPartitions(new ArrayList<>());
                topics.add(topic);
            }
            topic.partitions().add(partition.partition());
        }
        AddPartitionsToTxnRequestData request = new AddPartitionsToTxnRequestData();
        request.transactions().add(new AddPartitionsToTxnTransaction().setTransactionalId(transactionalId).setProducerId(producerId)
                .setProducerEpoch(producerEpoch).setVerifyOnly(!add).setTopics(topics));
        return peers.send(broker, ApiKeys.ADD_PARTITIONS_TO_TXN, ADD_PARTITIONS_VERSION, request).thenApply(response ->
                errors((AddPartitionsToTxnResponseData) response, transactionalId));
    }

    private static Map<TopicPartition, Errors> errors(AddPartitionsToTxnResponseData response, String transactionalId) {
        if (response.errorCode() != Errors.NONE.code()) {
            throw Errors.forCode(response.errorCode()).exception();
        }
        Map<TopicPartition, Errors> errors = new HashMap<>();
        response.resultsByTransaction().find(transactionalId).topicResults().forEach(topic -> topic.resultsByPartition().forEach(partition ->
                errors.put(new TopicPartition(topic.name(), partition.partitionIndex()), Errors.forCode(partition.partitionErrorCode()))));
        return errors;
    }

    @Override
    CompletableFuture<List<TransactionRecord>> query(int broker, Action action, Collection<Integer> partitions, Set<Long> producerIds) {
        return send(broker, CoordinatorMessages.request(action, partitions, producerIds, List.of())).thenApply(CoordinatorMessages::transactions);
    }

    @Override
    CompletableFuture<XaAnswer> execute(int broker, Action action, TransactionRecord transaction) {
        return send(broker, CoordinatorMessages.request(action, List.of(), Set.of(), List.of(transaction)))
                .thenApply(response -> XaAnswer.forCode(response.code()));
    }

    private CompletableFuture<CoordinateTransactionsResponseData> send(int broker, CoordinateTransactionsRequestData request) {
        return peers.send(broker, request, CoordinateTransactionsResponseData.class).thenApply(response -> {
            Errors error = Errors.forCode(response.errorCode());
            if (error != Errors.NONE) {
                throw error.exception();
            }
            return response;
        });
    }
}
