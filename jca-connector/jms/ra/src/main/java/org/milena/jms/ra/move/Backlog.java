package org.milena.jms.ra.move;

/**
 * A queue or durable subscription of the old provider.
 *
 * @param id           unique among all brokers of the old provider, and valid as the name of a file
 * @param destination  the JMS name of the queue, or of the subscription's topic
 * @param subscription null for a queue
 */
public record Backlog(String id, String destination, Subscription subscription) {

    /**
     * A subscription as its consumer will ask for it.
     *
     * @param clientId null if there is none
     * @param selector null if there is none
     */
    public record Subscription(String clientId, String name, boolean shared, String selector, boolean noLocal) {
    }

    @Override
    public String toString() {
        if (subscription == null) {
            return "queue " + destination;
        }
        String owner = subscription.clientId() == null ? "" : subscription.clientId() + ".";
        return (subscription.shared() ? "shared" : "unshared") + " durable subscription " + owner + subscription.name() + " of " + destination;
    }
}
