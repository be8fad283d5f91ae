package org.milena.broker.jms;

import static java.util.concurrent.CompletableFuture.completedFuture;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.milena.broker.authorizer.Operation;
import org.milena.broker.authorizer.Resource;
import org.milena.broker.cluster.Feature;
import org.milena.broker.config.JmsKeys;

/**
 * Lets the broker move a group's expired messages, once a client of the group has WRITE on the expiry topic. Naming an expiry topic needs no such
 * right, so the name alone must not make the broker write there. No method blocks.
 */
public record ExpiryPermissions(JmsEnvironment environment, DestinationTopics topics) {

    private static final Logger LOG = System.getLogger(ExpiryPermissions.class.getName());

    /** Completes with the destination even after a failure, because consumers then move the messages, and the next request tries again. */
    public CompletableFuture<Destination> grant(JmsCaller caller, Destination destination) {
        if (!isGrantable(caller, destination)) {
            return completedFuture(destination);
        }
        ConfigChanges permission = new ConfigChanges().group(destination.group(), Map.of(JmsKeys.PERMITTED_EXPIRY_TOPIC, destination.expiryTopic()));
        return completedFuture(environment.image().topic(destination.topic()))
                .thenCompose(source -> topics.expiryQueue(caller, source, String.valueOf(destination.maxMessageBytes())))
                .thenCompose(exists -> environment.apply(permission))
                .handle((done, error) -> {
                    if (error != null) {
                        LOG.log(Level.DEBUG, () -> "The broker cannot move the expired messages of " + destination.group() + " yet", error);
                    }
                    return destination;
                });
    }

    private boolean isGrantable(JmsCaller caller, Destination destination) {
        String target = destination.expiryTopic();
        return target != null && destination.group() != null
                && !target.equals(environment.groupConfigs(destination.group()).get(JmsKeys.PERMITTED_EXPIRY_TOPIC))
                && environment.topics().features().isFinal(Feature.PRIORITY_AND_EXPIRY)
                && caller.authorization().allows(Operation.WRITE, Resource.topic(target));
    }
}
