package org.milena.protocol.jms;

/**
 * The configs that a JMS client wants a destination to have, unless an operator has chosen others.
 *
 * @param deadLetterTopic empty for the broker's default
 * @param expiryTopic     empty for none
 * @param deliveryLimit   0 for the broker's default
 * @param backoffMs       the pause before the first redelivery; 0 for none
 * @param maxBackoffMs    the pause up to which it doubles
 */
public record DestinationDefaults(String deadLetterTopic, String expiryTopic, int deliveryLimit, int backoffMs, int maxBackoffMs) {

    public static final DestinationDefaults NONE = new DestinationDefaults("", "", 0, 0, 0);
}
