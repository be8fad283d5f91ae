package org.milena.broker.controller.context;

import java.lang.System.Logger.Level;
import java.util.HashSet;
import java.util.Set;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.NotControllerException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.internals.Topic;
import org.milena.broker.cluster.Feature;
import org.milena.broker.metadata.DeletionMarks;
import org.milena.broker.metadata.MetadataImage.TopicImage;
import org.milena.broker.metadata.OutcomeUnknownException;

/**
 * Writes the {@link DeletionMarks}, which keep the transaction coordinators of other brokers from preparing a branch in a topic between the
 * controller's search for prepared branches and the deletion (rules 23). A mark lasts only while its deletion is in progress on the active
 * controller, which removes all others. Called on the serial executor.
 */
public final class DeletionMarker {

    private static final System.Logger LOG = System.getLogger(DeletionMarker.class.getName());

    private final AdminContext context;
    private final RegisteredBrokers brokers;
    private final Set<Uuid> inProgress = new HashSet<>();
    /** The marks that the store may have although the image does not, because the outcome of their write is unknown. */
    private final Set<Uuid> unconfirmed = new HashSet<>();

    public DeletionMarker(AdminContext context, RegisteredBrokers brokers) {
        this.context = context;
        this.brokers = brokers;
    }

    /** Marks the topic, if another broker could prepare a branch. Unless this throws, {@link #end} must follow. */
    public void begin(TopicImage topic) {
        if (!needsMarks()) {
            return;
        }
        try {
            context.cache().publish(DeletionMarks.add(context.store(), context.image(), topic.id(), context.config().get().nodeId()));
        } catch (OutcomeUnknownException e) {
            unconfirmed.add(topic.id());
            throw new TimeoutException("Topic " + topic.name() + " was not deleted, because the metadata database did not respond", e);
        }
        inProgress.add(topic.id());
    }

    /**
     * Must be called in the task that deletes the topic from the store.
     *
     * @throws NotControllerException if a branch may have been prepared since {@link #begin}: another controller has removed the mark, or the topic
     *                                needed none then. Clients repeat a deletion after this error
     */
    public void requireMarked(TopicImage topic) {
        boolean isMarked = inProgress.contains(topic.id()) && DeletionMarks.isMarkedBy(context.image(), topic.id(), context.config().get().nodeId());
        if (needsMarks() && !isMarked) {
            throw new NotControllerException("Topic " + topic.name() + " was not deleted, because the cluster has changed meanwhile. Try again");
        }
    }

    /** The deletion has succeeded or failed. A topic that remains loses its mark at once, and a deleted one with the next heartbeat. */
    public void end(TopicImage topic) {
        if (!inProgress.remove(topic.id()) || context.image().topic(topic.id()) == null) {
            return;
        }
        try {
            removeUnused();
        } catch (RuntimeException e) {
            LOG.log(Level.DEBUG, "The deletion mark of topic " + topic.name() + " is left to the controller's next heartbeat", e);
        }
    }

    /** Removes the marks of deletions that have ended, and those of earlier controllers. The active controller calls this after each heartbeat. */
    public void removeUnused() {
        Set<Uuid> unused = new HashSet<>(DeletionMarks.of(context.image()));
        unused.addAll(unconfirmed);
        unused.removeAll(inProgress);
        if (!unused.isEmpty()) {
            context.cache().publish(DeletionMarks.remove(context.store(), context.image(), unused));
            unconfirmed.clear();
        }
    }

    private boolean needsMarks() {
        boolean isClustered = brokers.view().isPresent();
        return isClustered && brokers.isSupported(Feature.DELETION_MARKS) && context.image().topic(Topic.TRANSACTION_STATE_TOPIC_NAME) != null;
    }
}
