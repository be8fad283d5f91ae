package org.milena.broker.operation.jms;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.milena.broker.api.operation.RecordOperations;
import org.milena.broker.api.operation.TopicOperations;
import org.milena.broker.metadata.MetadataImage;
import org.milena.protocol.jms.ReplyTopics;

/** Deletes the reply topic of a deleted user, because a new user of the same name would own it. */
public record ReplyTopicCleanup(Supplier<MetadataImage> metadata, TopicOperations topics, RecordOperations records) {

    private static final Logger LOG = System.getLogger(ReplyTopicCleanup.class.getName());

    /**
     * Empties the topic if it cannot be deleted, as with {@code delete.topic.enable=false}. The result never fails: the user is already deleted, so
     * a failure is logged. The requests are the server's, because administrators may delete themselves.
     */
    public CompletableFuture<Void> afterDeletionOf(String user) {
        String topic = ReplyTopics.of(new KafkaPrincipal(KafkaPrincipal.USER_TYPE, user));
        if (metadata.get().topic(topic) == null) {
            return CompletableFuture.completedFuture(null);
        }
        return topics.delete(CountingReads.SERVER, topic)
                .exceptionallyCompose(refused -> records.deleteBefore(CountingReads.SERVER, topic, 0, -1).thenApply(start -> null))
                .exceptionally(error -> {
                    LOG.log(Level.WARNING, "The JMS reply topic " + topic + " of a deleted user was neither deleted nor emptied ("
                            + Errors.maybeUnwrapException(error).getMessage() + "). A new user of the same name could read its replies until "
                            + "retention deletes them. Delete the topic before you use the name again.");
                    return null;
                }).toCompletableFuture();
    }
}
