package org.milena.protocol.jms;

import org.milena.protocol.message.JmsCatalogRequestData;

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

    public static DestinationDefaults of(JmsCatalogRequestData request) {
        return new DestinationDefaults(request.defaultDeadLetterTopic(), request.defaultExpiryTopic(), request.defaultDeliveryLimit(),
                request.defaultBackoffMs(), request.defaultMaxBackoffMs());
    }

    /** Any other defaults than {@link #NONE} need version 1 of the request. */
    public JmsCatalogRequestData addTo(JmsCatalogRequestData request) {
        return request.setDefaultDeadLetterTopic(deadLetterTopic).setDefaultExpiryTopic(expiryTopic).setDefaultDeliveryLimit(deliveryLimit)
                .setDefaultBackoffMs(backoffMs).setDefaultMaxBackoffMs(maxBackoffMs);
    }
}
