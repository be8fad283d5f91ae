package org.milena.jms.message;

import org.apache.kafka.common.Uuid;
import org.milena.jms.destination.MilenaDestination;

/**
 * What a consumer knows about a record besides its content.
 *
 * @param foreignText   whether a record that does not name its kind of body is a text message, and not a bytes message
 * @param deliveryCount 1 for the first delivery
 */
public record MessageOrigin(Uuid topicId, MilenaDestination destination, boolean foreignText, int deliveryCount, ObjectFilter filter) {
}
