package org.milena.setup.jms;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeMap;

/** Turns Artemis' address settings into the value of the system property from which Milena's provider takes the defaults of destinations. */
final class AddressSettings {

    static final String PROPERTY = "milena.jms.address.settings";

    private static final List<String> TARGETS = List.of("dead-letter-address", "expiry-address");
    private static final List<String> NUMBERS = List.of("max-delivery-attempts", "redelivery-delay", "redelivery-multiplier", "max-redelivery-delay");
    /** What brokers allow by default. */
    private static final int MIN_ATTEMPTS = 2;
    private static final int MAX_ATTEMPTS = 10;

    /** As in Artemis: an exact match precedes one with {@code *}, which precedes one with {@code #}, and a longer one a shorter one. */
    private static final Comparator<String> MOST_SPECIFIC_FIRST = Comparator.<String, Boolean>comparing(match -> match.contains("#"))
            .thenComparing(match -> match.contains("#") ? 0 : match.chars().filter(each -> each == '*').count())
            .thenComparing(match -> -match.length()).thenComparing(Comparator.naturalOrder());

    private AddressSettings() {
    }

    /** @param servers their models, without default values */
    static String of(Iterable<JsonNode> servers, Findings findings) {
        Map<String, String> byMatch = new TreeMap<>(MOST_SPECIFIC_FIRST);
        for (JsonNode server : servers) {
            server.path("address-setting").properties().forEach(each -> {
                String subject = "The address setting " + each.getKey();
                check(subject, each.getValue(), findings);
                String attributes = attributes(subject, each.getKey(), each.getValue(), findings);
                String other = byMatch.putIfAbsent(each.getKey(), attributes);
                if (other != null && !other.equals(attributes)) {
                    findings.refuse(subject + " differs between the Artemis servers, but Milena has one set of them. Make them equal.");
                }
            });
        }
        StringJoiner settings = new StringJoiner(";");
        byMatch.forEach((match, attributes) -> {
            if (!attributes.isEmpty()) {
                settings.add(match + ":" + attributes);
            }
        });
        return settings.toString();
    }

    private static String attributes(String subject, String match, JsonNode setting, Findings findings) {
        StringJoiner attributes = new StringJoiner(",");
        for (List<String> names : List.of(TARGETS, NUMBERS)) {
            for (String name : names.stream().filter(setting::hasNonNull).toList()) {
                String value = setting.path(name).asText();
                if (match.matches(".*[:;].*") || value.matches(".*[,;].*")) {
                    findings.refuse(subject + " has a colon or semicolon in its name, or a comma or semicolon in an address. Rename it.");
                }
                attributes.add(name + "=" + value);
            }
        }
        return attributes.toString();
    }

    private static void check(String subject, JsonNode setting, Findings findings) {
        for (String target : TARGETS) {
            if (setting.path(target).asText("").startsWith("jms.topic.")) {
                findings.refuse(subject + " has a topic as its " + target + ", but Milena needs a queue. Change it.");
            }
        }
        checkRedelivery(subject, setting, findings);
        if (setting.path("expiry-delay").asLong(-1) >= 0) {
            findings.refuse(subject + " has an expiry-delay, which Milena lacks. Remove it, and let the senders set a time to live.");
        }
        for (String flag : List.of("last-value-queue", "send-to-dla-on-no-route")) {
            if (setting.path(flag).asBoolean()) {
                findings.refuse(subject + " has " + flag + ", which Milena lacks. Remove it when the applications no longer need it.");
            }
        }
        String policy = setting.path("address-full-policy").asText("PAGE");
        if (!policy.equals("PAGE")) {
            findings.differs(subject + " has the address-full-policy " + policy + ". On Milena a backlog has no limit, unless you set the topic's "
                    + "milena.retention.max.held.bytes.");
        }
    }

    private static void checkRedelivery(String subject, JsonNode setting, Findings findings) {
        int attempts = setting.path("max-delivery-attempts").asInt(MAX_ATTEMPTS);
        if (attempts < 1) {
            findings.refuse(subject + " allows any number of delivery attempts, but Milena needs a limit. Set max-delivery-attempts.");
        } else if (attempts < MIN_ATTEMPTS || attempts > MAX_ATTEMPTS) {
            findings.note(subject + " has " + attempts + " delivery attempts. Its receivers are refused unless the brokers' group.share."
                    + (attempts < MIN_ATTEMPTS ? "min" : "max") + ".delivery.count.limit allows that.");
        }
        double multiplier = setting.path("redelivery-multiplier").asDouble(1);
        if (multiplier != 1 && multiplier != 2) {
            findings.differs(subject + " has the redelivery-multiplier " + multiplier + ". On Milena the delay "
                    + (multiplier > 1 ? "doubles" : "stays the same") + ".");
        }
    }
}
