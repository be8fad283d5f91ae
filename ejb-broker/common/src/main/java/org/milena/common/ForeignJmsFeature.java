package org.milena.common;

import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The features that Artemis, HornetQ and OpenMQ select by the name of a destination or property, and that Milena does not have. The JMS provider
 * refuses them or warns of them, and the console marks them.
 */
public enum ForeignJmsFeature {

    QUEUE_OF_ADDRESS(Place.DESTINATION, ".*::.*", "Milena has no fully qualified queue names, so this is a destination of its own",
            "Use the queue's name alone, or a shared durable subscription for a queue of a topic"),
    PARAMETERS(Place.DESTINATION, ".*\\?.*=.*", "Milena takes no parameters in a name, so this is a destination of its own",
            "Remove them, and set the configs of the destination's topic and group"),
    WILDCARD(Place.DESTINATION, ".*\\*.*|(.*\\.)?[#>](\\..*)?", "Milena has no wildcards, so this is a destination of its own",
            "Create a consumer for each destination, or use one topic and a selector"),
    PREFIX(Place.DESTINATION, "(jms\\.(temp)?(queue|topic)\\.|(temp-)?(queue|topic)://).*",
            "Milena does not remove the prefix, so this is another destination than the one without it", "Use the name without the prefix"),
    MANAGEMENT(Place.DESTINATION, "(activemq|hornetq)\\.(management|notifications)|mq\\.metrics\\..*",
            "Milena neither reads nor writes management messages", "Use the REST API or the metrics"),

    DUPLICATE_ID(Place.PROPERTY, "(_AMQ|_?HQ)_DUPL_ID", "Milena does not drop messages with the same id",
            "Remove the property, and detect duplicates in the consumer. A send that the provider itself retries is not duplicated"),
    LAST_VALUE(Place.PROPERTY, "(_AMQ|_?HQ)_LVQ_NAME", "Milena has no last-value queues, so every message is delivered",
            "Remove the property, and skip outdated messages in the consumer"),
    SCHEDULE(Place.PROPERTY, "_?HQ_SCHED_DELIVERY|AMQ_SCHEDULED_(DELAY|TIME|PERIOD|REPEAT|CRON)", "The message is not delayed",
            "Use a delivery delay, or set _AMQ_SCHED_DELIVERY to a time in milliseconds since 1970"),
    GROUP(Place.PROPERTY, "_?HQ_GROUP_ID", "The message is not in a group", "Use JMSXGroupID"),
    COMPRESSION(Place.PROPERTY, "JMS_SUN_COMPRESS", "The message is not compressed", "Remove the property, and set the client's compression.type"),
    OTHER_PROPERTY(Place.PROPERTY, "(_AMQ|_HQ|JMS_AMQ|JMS_HQ|JMS_SUN)_.*", "It has no effect in Milena", "Remove the property"),

    /** Reported when an application reads or selects such a property. A message that has one from another provider can be sent. */
    PROVIDER_PROPERTY(Place.RECEIVED, "_(AMQ|HQ)_(ORIG_.*|ACTUAL_EXPIRY|VALIDATED_USER|INGRESS_TIMESTAMP)|JMS_SUN_DMQ_.*",
            "Milena does not set this property", "Use the standard fields. A dead letter has its origin in the properties milena.dead-letter.*"),
    SELECTOR_FIELD(Place.SELECTOR, "(AMQ|HQ)(Priority|Expiration|Durable|Timestamp|Size|UserID|Address|GroupID)|_AMQ_GROUP_ID",
            "Milena treats this as an ordinary property, and not as a field of the message",
            "Use JMSPriority, JMSDeliveryMode, JMSTimestamp, JMSMessageID or JMSXGroupID");

    /** The time before which a message is not delivered, in milliseconds since 1970. Milena honours this property. */
    public static final String SCHEDULED_DELIVERY = "_AMQ_SCHED_DELIVERY";

    /** Artemis' name for JMSXGroupID. Milena honours this property. */
    public static final String GROUP_ID = "_AMQ_GROUP_ID";

    /** Where a name appears. */
    private enum Place { DESTINATION, PROPERTY, RECEIVED, SELECTOR }

    /** Properties with which those providers describe a message. They ask for nothing, and come along when a message is copied. */
    private static final Pattern DESCRIPTIVE = Pattern.compile(
            "_(AMQ|HQ)_(ROUTING_TYPE|ROUTE_TO.*|LARGE_.*|BRIDGE_DUP|CONTENT_TYPE|GROUP_SEQUENCE)|JMS_SUN_UNCOMPRESSED_SIZE");

    /** A string literal, or an identifier as group 1. A doubled quote reads as two literals. */
    private static final Pattern SELECTOR_TOKEN = Pattern.compile("'[^']*'|(\\p{javaJavaIdentifierPart}+)");

    private static final List<ForeignJmsFeature> ALL = Arrays.asList(values());

    private final Place place;
    private final Pattern names;
    private final String effect;
    private final String remedy;

    ForeignJmsFeature(Place place, String names, String effect, String remedy) {
        this.place = place;
        this.names = Pattern.compile(names, Pattern.DOTALL);
        this.effect = effect;
        this.remedy = remedy;
    }

    /** What the name of a queue or topic asks for; null for an ordinary name. */
    public static ForeignJmsFeature ofDestination(String name) {
        return find(Place.DESTINATION, name);
    }

    /** What a property of a message that is sent asks for; null if it asks for nothing, or if Milena honours it. */
    public static ForeignJmsFeature ofProperty(String name) {
        if (!mayBeForeign(name) || name.equals(SCHEDULED_DELIVERY) || name.equals(GROUP_ID)) {
            return null;
        }
        return isSetByProvider(name) || DESCRIPTIVE.matcher(name).matches() ? null : find(Place.PROPERTY, name);
    }

    /** Whether this is a {@link #PROVIDER_PROPERTY}. */
    public static boolean isSetByProvider(String name) {
        return mayBeForeign(name) && PROVIDER_PROPERTY.names.matcher(name).matches();
    }

    /** The first identifier of a selector that is a {@link #SELECTOR_FIELD} or a {@link #PROVIDER_PROPERTY}; null if there is none. */
    public static String identifierIn(String selector) {
        for (Matcher tokens = SELECTOR_TOKEN.matcher(selector); tokens.find();) {
            String identifier = tokens.group(1);
            if (identifier != null && (isSetByProvider(identifier) || find(Place.SELECTOR, identifier) != null)) {
                return identifier;
            }
        }
        return null;
    }

    /** Spares ordinary properties the regular expressions. */
    private static boolean mayBeForeign(String name) {
        return name.startsWith("_") || name.startsWith("JMS_") || name.startsWith("AMQ_") || name.startsWith("HQ_");
    }

    private static ForeignJmsFeature find(Place place, String name) {
        for (ForeignJmsFeature feature : ALL) {
            if (feature.place == place && feature.names.matcher(name).matches()) {
                return feature;
            }
        }
        return null;
    }

    /** What happens instead, and what to do, without a final period. */
    public String explanation() {
        return effect + ". " + remedy;
    }
}
