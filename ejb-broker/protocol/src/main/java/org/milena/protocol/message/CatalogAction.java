package org.milena.protocol.message;

/** What a JmsCatalog request does. The ordinals are sent, so constants may only be appended. */
public enum CatalogAction {
    SEND_TO_QUEUE, RECEIVE_FROM_QUEUE, SEND_TO_TOPIC, RECEIVE_FROM_TOPIC, SUBSCRIBE, UNSUBSCRIBE, REPLY_TOPIC, CLAIM_CLIENT_ID, RELEASE_CLIENT_ID,
    /** Only checks the request's defaults against the broker's configs. */
    CHECK_DEFAULTS;

    /** A request without a member and a subscription's definition. */
    public JmsCatalogRequestData request(String topic, String group) {
        return new JmsCatalogRequestData().setAction((byte) ordinal()).setTopic(topic).setGroupId(group);
    }

    /** Null if the request's action is unknown. */
    public static CatalogAction of(JmsCatalogRequestData request) {
        return Ordinals.find(values(), request.action());
    }
}
