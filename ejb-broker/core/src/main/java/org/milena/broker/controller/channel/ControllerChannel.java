package org.milena.broker.controller.channel;

import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.milena.broker.cluster.InterBrokerSender;
import org.milena.broker.controller.channel.RequestOrder.Stamp;
import org.milena.broker.replication.IsrProposal;
import org.milena.broker.time.Timer;
import org.milena.protocol.message.ControllerResponseData;

/**
 * Sends this broker's ISR changes and log reports to the current controller, and retries until they are delivered. ISR changes are sent in batches,
 * with one request in flight, because a restarted broker catches up in thousands of partitions at once.
 *
 * <p>Thread-safe; nothing blocks.
 */
public final class ControllerChannel {

    private static final long RETRY_MS = 100;
    private static final int MAX_CHANGES_PER_REQUEST = 1_000;

    private static final System.Logger LOG = System.getLogger(ControllerChannel.class.getName());

    private final InterBrokerSender peers;
    private final Timer timer;
    private final Function<List<IsrProposal>, CompletableFuture<List<Errors>>> localAlterIsr;
    private final Consumer<IsrProposal> onIsrRefused;
    private final List<IsrProposal> pendingChanges = new ArrayList<>();
    private boolean isRequestInFlight;
    /** The id of the controller, which may be this broker; null while no controller is known. */
    private volatile Integer controller;
    private volatile long controllerEpoch;
    private final AtomicLong requestNumbers = new AtomicLong();
    private final int self;
    private final long incarnation;

    /**
     * @param self          the id of this broker
     * @param incarnation   identifies this start of the broker, like Kafka's broker epoch
     * @param localAlterIsr applies ISR changes while this broker is the controller
     * @param onIsrRefused  notified of each change that fails with INELIGIBLE_REPLICA. Other errors are not passed on: the leader waits for a newer
     *                      partition state from the metadata
     */
    public ControllerChannel(int self, long incarnation, InterBrokerSender peers, Timer timer,
            Function<List<IsrProposal>, CompletableFuture<List<Errors>>> localAlterIsr, Consumer<IsrProposal> onIsrRefused) {
        this.self = self;
        this.incarnation = incarnation;
        this.peers = peers;
        this.timer = timer;
        this.localAlterIsr = localAlterIsr;
        this.onIsrRefused = onIsrRefused;
    }

    /** @param newController the id of the controller that receives all further requests, or -1 if there is none */
    public void setController(int newController, long epoch) {
        controllerEpoch = epoch;
        controller = newController < 0 ? null : newController;
    }

    /** Returns the stamp for the next request whose order matters; see {@link RequestOrder}. */
    public Stamp nextStamp() {
        return new Stamp(self, incarnation, controllerEpoch, requestNumbers.incrementAndGet());
    }

    /**
     * Sends a request to the controller, and retries until it is delivered. The request is dropped if there is no controller, if this broker is the
     * controller, or if the controller has changed when an attempt fails: a new controller receives a full report of this broker's replicas anyway.
     * A retry that is already scheduled goes to the new controller.
     */
    public void sendWithRetries(ApiMessage request) {
        Integer destination = controller;
        if (destination == null || destination == self) {
            return;
        }
        peers.send(destination, request, ControllerResponseData.class).whenComplete((response, error) -> {
            // A newly elected broker returns NOT_CONTROLLER until it has become active.
            boolean isDelivered = error == null && !ControllerMessages.readErrors(response).contains(Errors.NOT_CONTROLLER);
            if (!isDelivered && destination.equals(controller)) {
                timer.schedule(RETRY_MS, () -> sendWithRetries(request));
            }
        });
    }

    // ---- ISR changes

    /** Queues an ISR change. The change is resent, even across a controller failover, until a controller has accepted or refused it. */
    public void propose(IsrProposal change) {
        synchronized (this) {
            pendingChanges.add(change);
        }
        sendPendingChanges();
    }

    private void sendPendingChanges() {
        List<IsrProposal> changes;
        Integer destination = controller;
        synchronized (this) {
            if (isRequestInFlight || pendingChanges.isEmpty()) {
                return;
            }
            isRequestInFlight = true;
            changes = List.copyOf(pendingChanges.subList(0, Math.min(MAX_CHANGES_PER_REQUEST, pendingChanges.size())));
        }
        CompletableFuture<List<Errors>> results = destination == null ? CompletableFuture.failedFuture(Errors.NOT_CONTROLLER.exception())
                : destination == self ? localAlterIsr.apply(changes)
                : peers.send(destination, ControllerMessages.write(nextStamp(), changes), ControllerResponseData.class)
                        .thenApply(ControllerMessages::readErrors);
        results.whenComplete((errors, error) -> onAlterIsrResponse(changes, errors, error));
    }

    private void onAlterIsrResponse(List<IsrProposal> changes, List<Errors> errors, Throwable error) {
        boolean isDecided = error == null && errors.size() == changes.size() && !errors.contains(Errors.NOT_CONTROLLER);
        synchronized (this) {
            isRequestInFlight = false;
            if (isDecided) {
                pendingChanges.subList(0, changes.size()).clear();
            }
        }
        if (!isDecided) { // The changes may have been applied. A retry is safe: a change based on an older partition version is refused.
            LOG.log(Level.DEBUG, "The controller did not respond to an ISR change; the request will be retried", error);
            timer.schedule(RETRY_MS, this::sendPendingChanges);
            return;
        }
        for (int i = 0; i < changes.size(); i++) {
            if (errors.get(i) == Errors.INELIGIBLE_REPLICA) {
                onIsrRefused.accept(changes.get(i));
            }
        }
        sendPendingChanges();
    }
}
