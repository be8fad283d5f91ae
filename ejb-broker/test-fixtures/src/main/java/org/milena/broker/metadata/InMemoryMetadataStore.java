package org.milena.broker.metadata;

import java.util.List;
import org.apache.kafka.common.Uuid;
import org.milena.broker.cluster.SynchronousStandby;

/**
 * A {@link MemoryMetadataStore} with the faults of a database. Survives a simulated restart of the broker: hand the same one to the next.
 * Brokers of a cluster get one each, by {@link #forAnother}.
 */
public final class InMemoryMetadataStore extends MemoryMetadataStore {

    private RuntimeException failure;
    private volatile SynchronousStandby standby = SynchronousStandby.UNKNOWN;
    private String unlucky;
    private Error error;
    private RuntimeException updateFailure;
    private boolean answersLost;
    private boolean nextAnswerLost;

    public InMemoryMetadataStore() {
    }

    private InMemoryMetadataStore(Data data) {
        super(data);
    }

    /** The same data for another broker, with faults of its own. */
    public InMemoryMetadataStore forAnother() {
        return new InMemoryMetadataStore(data);
    }

    public void setStandby(SynchronousStandby state) {
        standby = state;
    }

    @Override
    public SynchronousStandby standby() {
        return standby;
    }

    /** The database is gone for this broker alone, until null is set: all but what a start reads, and by which tests look, fails with this. */
    public void failWith(RuntimeException error) {
        synchronized (data) {
            failure = error;
        }
    }

    /** Until null is set, no leader or ISR can be changed, but heartbeats succeed. */
    public void failPartitionUpdatesWith(RuntimeException error) {
        synchronized (data) {
            updateFailure = error;
        }
    }

    /** The creation of this topic ends with an Error. */
    public void failWith(String topic, Error error) {
        synchronized (data) {
            unlucky = topic;
            this.error = error;
        }
    }

    /** As a backup of now. */
    public InMemoryMetadataStore copy() {
        synchronized (data) {
            Data copy = new Data();
            copy.copyFrom(data);
            return new InMemoryMetadataStore(copy);
        }
    }

    /** All brokers that share this store see it as it was then. */
    public void goBackTo(InMemoryMetadataStore backup) {
        synchronized (data) {
            data.copyFrom(backup.data);
        }
    }

    /** Topics are created and partitions added, but the answer is lost. */
    public void loseAnswers(boolean lost) {
        synchronized (data) {
            answersLost = lost;
        }
    }

    /** Partitions are changed once, but the answer is lost. */
    public void loseNextAnswer() {
        synchronized (data) {
            nextAnswerLost = true;
        }
    }

    @Override
    void checkAvailable() {
        if (failure != null) {
            throw failure;
        }
    }

    @Override
    public void createTopic(TopicRow topic) {
        synchronized (data) {
            if (topic.name().equals(unlucky)) {
                checkMayWrite();
                throw error;
            }
            super.createTopic(topic);
            answer();
        }
    }

    @Override
    public void addPartitions(Uuid topicId, List<PartitionRow> added) {
        synchronized (data) {
            super.addPartitions(topicId, added);
            answer();
        }
    }

    @Override
    public boolean updatePartitions(List<PartitionUpdate> updates) {
        synchronized (data) {
            if (updateFailure != null) {
                throw updateFailure;
            }
            boolean updated = super.updatePartitions(updates);
            if (updated && nextAnswerLost) {
                nextAnswerLost = false;
                throw new OutcomeUnknownException("no answer", null);
            }
            return updated;
        }
    }

    private void answer() {
        if (answersLost) {
            throw new OutcomeUnknownException("no answer", null);
        }
    }
}
