package org.milena.jms.session;

import org.apache.kafka.common.Uuid;
import org.milena.client.ConsumedRecord;
import org.milena.connector.OutboundRecord;
import org.milena.jms.message.MessageCodec;
import org.milena.protocol.jms.JmsHeaders;
import org.milena.protocol.selector.Selector;

/**
 * Drops the records that a consumer must not see: expired ones, and on a topic those that its selector or noLocal excludes or that are for another
 * subscription. From release 0.6 on, the broker has done the latter for a named subscription. The selector of a queue is applied by its source
 * instead, because what does not match stays for others.
 *
 * @param selector     null for none
 * @param localToken   null unless the consumer has noLocal
 * @param subscription the group id, which is empty for a plain subscriber; null on a queue
 * @param expiryTopic  null to discard expired records
 */
public record RecordFilter(Selector selector, String localToken, String subscription, String expiryTopic) {

    public static RecordFilter ofQueue(String expiryTopic) {
        return new RecordFilter(null, null, null, expiryTopic);
    }

    /** @throws SelectorLimitException if the selector is too costly for the record */
    public boolean excludes(ConsumedRecord record, Uuid topicId) {
        String onlyGroup = subscription == null ? null : MessageCodec.header(record, JmsHeaders.ONLY_GROUP);
        if (onlyGroup != null) { // It was selected once, perhaps by another provider, and must not be lost to a second opinion.
            return !onlyGroup.equals(subscription);
        }
        return localToken != null && localToken.equals(MessageCodec.header(record, JmsHeaders.CONNECTION))
                || selector != null && !MessageCodec.evaluate(selector, record, topicId);
    }

    public static boolean isExpired(ConsumedRecord record) {
        long expiration = MessageCodec.expiration(record);
        return expiration != 0 && expiration <= System.currentTimeMillis();
    }

    /** What to write to the expiry topic before an expired record is accepted; null if there is no such topic. The copy does not expire. */
    public OutboundRecord expiryCopy(ConsumedRecord record) {
        if (expiryTopic == null) {
            return null;
        }
        OutboundRecord copy = OutboundRecord.to(expiryTopic).key(record.key()).value(record.value());
        record.headers().stream().filter(header -> !header.key().equals(JmsHeaders.EXPIRATION))
                .forEach(header -> copy.header(header.key(), header.value()));
        return copy;
    }
}
