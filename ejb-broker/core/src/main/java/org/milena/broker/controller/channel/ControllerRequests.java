package org.milena.broker.controller.channel;

import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.kafka.common.errors.NotControllerException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.message.AlterConfigsResponseData;
import org.apache.kafka.common.message.AlterPartitionReassignmentsResponseData;
import org.apache.kafka.common.message.CreatePartitionsResponseData;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.message.DeleteTopicsResponseData;
import org.apache.kafka.common.message.ElectLeadersResponseData;
import org.apache.kafka.common.message.IncrementalAlterConfigsResponseData;
import org.apache.kafka.common.message.ListPartitionReassignmentsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.AlterConfigsResponse;
import org.apache.kafka.common.requests.AlterPartitionReassignmentsResponse;
import org.apache.kafka.common.requests.CreatePartitionsResponse;
import org.apache.kafka.common.requests.CreateTopicsResponse;
import org.apache.kafka.common.requests.DeleteTopicsResponse;
import org.apache.kafka.common.requests.ElectLeadersResponse;
import org.apache.kafka.common.requests.IncrementalAlterConfigsResponse;
import org.apache.kafka.common.requests.ListPartitionReassignmentsResponse;
import org.milena.broker.cluster.Peers;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.time.BrokerClock;
import org.milena.broker.time.Timer;

/**
 * Requests that only the controller can carry out. Where another broker has that part, they are sent to it, as Apache Kafka does (KIP-590), and
 * again while there is no controller or it can't be reached. One that was carried out though its answer got lost is then carried out twice, as when
 * a client tries again by itself.
 *
 * <p>Thread-safe; nothing blocks.
 */
public final class ControllerRequests {

    /** Longer than it takes to replace a controller, and shorter than clients wait for an answer. */
    public static final int PATIENCE_MS = 15_000;

    private static final long PAUSE_MS = 100;
    /** A metadata store that hangs keeps no answer from the client for longer. */
    private static final long CATCH_UP_MS = 1_000;

    private final int self;
    private final Supplier<MetadataImage> image;
    private final Peers peers;
    private final Timer timer;
    private final BrokerClock clock;
    private final Supplier<CompletableFuture<Void>> catchUp;

    /**
     * @param peers   null where this broker is alone, and decides everything itself
     * @param catchUp brings the image up to what is in the metadata store by now
     */
    public ControllerRequests(int self, Supplier<MetadataImage> image, Peers peers, Timer timer, BrokerClock clock,
                       Supplier<CompletableFuture<Void>> catchUp) {
        this.self = self;
        this.image = image;
        this.peers = peers;
        this.timer = timer;
        this.clock = clock;
        this.catchUp = catchUp;
    }

    public static ControllerRequests alone() {
        return new ControllerRequests(-1, null, null, null, null, null);
    }

    /** Whether this broker carries them out itself. */
    public boolean areHere() {
        return peers == null || image.get().controllerId() == self;
    }

    /**
     * Has the controller carry out a request. What came of it is in this broker's image when the answer comes, or very soon after: a client that has
     * created a topic finds it here.
     *
     * @param timeoutMs so long a controller is waited for, but not longer than {@value #PATIENCE_MS}
     * @return fails with {@link NotControllerException} when there is none, upon which clients try again; also when it is this broker by now
     */
    public CompletableFuture<ApiMessage> send(ApiKeys api, short version, ApiMessage request, int timeoutMs) {
        CompletableFuture<ApiMessage> answer = new CompletableFuture<>();
        long patience = TimeUnit.MILLISECONDS.toNanos(Math.max(0, Math.min(PATIENCE_MS, timeoutMs)));
        new Attempt(api, version, request, clock.nanoTime() + patience, answer).run();
        return answer.thenCompose(done -> caughtUp().handle((caughtUp, error) -> done)); // with an old image the client merely has to ask again
    }

    private CompletableFuture<Void> caughtUp() {
        CompletableFuture<Void> caughtUp = catchUp.get();
        Timer.Task patience = timer.schedule(CATCH_UP_MS, () -> caughtUp.complete(null));
        caughtUp.whenComplete((done, error) -> patience.cancel());
        return caughtUp;
    }

    private final class Attempt implements Runnable {

        private final ApiKeys api;
        private final short version;
        private final ApiMessage request;
        private final long deadline;
        private final CompletableFuture<ApiMessage> answer;

        private Attempt(ApiKeys api, short version, ApiMessage request, long deadline, CompletableFuture<ApiMessage> answer) {
            this.api = api;
            this.version = version;
            this.request = request;
            this.deadline = deadline;
            this.answer = answer;
        }

        @Override
        public void run() {
            int controller = image.get().controllerId();
            if (controller == self) {
                answer.completeExceptionally(new NotControllerException("This broker has become the controller"));
            } else if (controller < 0) {
                again(null);
            } else {
                peers.send(controller, api, version, request).whenComplete(this::answered);
            }
        }

        private void answered(ApiMessage response, Throwable error) {
            Throwable cause = error == null ? null : Errors.maybeUnwrapException(error);
            if (cause instanceof RetriableException || error == null && isRefused(api, response)) {
                again(cause);
            } else if (error == null) {
                answer.complete(response);
            } else {
                answer.completeExceptionally(cause);
            }
        }

        private void again(Throwable why) {
            if (clock.nanoTime() + TimeUnit.MILLISECONDS.toNanos(PAUSE_MS) > deadline) {
                answer.completeExceptionally(new NotControllerException("The cluster has no controller that answers now", why));
            } else {
                timer.schedule(PAUSE_MS, this);
            }
        }
    }

    /** Nothing was done, because the broker that was asked is not the controller. */
    private static boolean isRefused(ApiKeys api, ApiMessage answer) {
        AbstractResponse response = switch (api) {
            case CREATE_TOPICS -> new CreateTopicsResponse((CreateTopicsResponseData) answer);
            case DELETE_TOPICS -> new DeleteTopicsResponse((DeleteTopicsResponseData) answer);
            case CREATE_PARTITIONS -> new CreatePartitionsResponse((CreatePartitionsResponseData) answer);
            case ALTER_CONFIGS -> new AlterConfigsResponse((AlterConfigsResponseData) answer);
            case INCREMENTAL_ALTER_CONFIGS -> new IncrementalAlterConfigsResponse((IncrementalAlterConfigsResponseData) answer);
            case ELECT_LEADERS -> new ElectLeadersResponse((ElectLeadersResponseData) answer);
            case ALTER_PARTITION_REASSIGNMENTS -> new AlterPartitionReassignmentsResponse((AlterPartitionReassignmentsResponseData) answer);
            case LIST_PARTITION_REASSIGNMENTS -> new ListPartitionReassignmentsResponse((ListPartitionReassignmentsResponseData) answer);
            default -> throw new IllegalArgumentException(api + " is not the controller's");
        };
        return response.errorCounts().keySet().equals(Set.of(Errors.NOT_CONTROLLER));
    }
}
