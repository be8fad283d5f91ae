package org.milena.jms.error;

import jakarta.jms.InvalidDestinationException;
import jakarta.jms.InvalidSelectorException;
import jakarta.jms.JMSException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.milena.common.ForeignJmsFeature;

/**
 * Reports the use of a {@link ForeignJmsFeature}. With the strict option, the call that uses it fails. Otherwise a warning is logged, once for each
 * feature and destination. Thread-safe.
 */
public final class ForeignFeatures {

    private static final Logger LOG = System.getLogger(ForeignFeatures.class.getName());

    private static final String STRICT_PROPERTY = "milena.jms.strict";
    private static final String STRICT_VARIABLE = "MILENA_JMS_STRICT";

    /** Beyond so many warnings, there is one more for each feature. */
    private static final int MAX_WARNINGS = 1_000;

    /** @param destination null for any */
    private record Warning(ForeignJmsFeature feature, String destination) {
    }

    private static final Set<Warning> LOGGED = ConcurrentHashMap.newKeySet();

    private ForeignFeatures() {
    }

    /** For a queue or topic that is about to be used. Its name alone, as in JMSReplyTo, is no reason to fail. */
    public static void checkDestination(String name) throws InvalidDestinationException {
        ForeignJmsFeature feature = ForeignJmsFeature.ofDestination(name);
        if (feature != null) {
            String problem = "The destination name " + name + " has another provider's syntax";
            if (isStrict()) {
                throw new InvalidDestinationException(refusal(problem, feature));
            }
            warn(problem, feature, name);
        }
    }

    /** @param selector a valid one */
    public static void checkSelector(String selector, String destination) throws InvalidSelectorException {
        String identifier = ForeignJmsFeature.identifierIn(selector);
        if (identifier != null) {
            ForeignJmsFeature feature = ForeignJmsFeature.isSetByProvider(identifier) ? ForeignJmsFeature.PROVIDER_PROPERTY
                    : ForeignJmsFeature.SELECTOR_FIELD;
            String problem = "A selector for " + destination + " has another provider's identifier " + identifier;
            if (isStrict()) {
                throw new InvalidSelectorException(refusal(problem, feature));
            }
            warn(problem, feature, destination);
        }
    }

    /**
     * Reports a property of a message that is being sent.
     *
     * @param forwarded whether the message came with the property, in which case it is never refused
     */
    public static void reportProperty(String name, ForeignJmsFeature feature, String destination, boolean forwarded) throws JMSException {
        String problem = "A message for " + destination + " has another provider's property " + name;
        if (!forwarded && isStrict()) {
            throw new JMSException(refusal(problem, feature));
        }
        warn(problem, feature, destination);
    }

    /** A received message lacks a property that the application reads. That never fails, because the other provider's messages may lack it too. */
    public static void reportMissingProperty(String name, String destination) {
        warn("The application reads another provider's property " + name + " of a message from " + destination,
                ForeignJmsFeature.PROVIDER_PROPERTY, destination);
    }

    /** Any value but false counts, so that a misspelt one does not switch the option off unnoticed. */
    public static boolean isStrict() {
        String property = System.getProperty(STRICT_PROPERTY);
        String value = property != null ? property : System.getenv(STRICT_VARIABLE);
        return value != null && !value.isBlank() && !value.strip().equalsIgnoreCase("false");
    }

    private static String refusal(String problem, ForeignJmsFeature feature) {
        return problem + ", which " + STRICT_PROPERTY + " refuses. " + feature.explanation();
    }

    private static void warn(String problem, ForeignJmsFeature feature, String destination) {
        if (LOGGED.add(new Warning(feature, LOGGED.size() < MAX_WARNINGS ? destination : null))) {
            LOG.log(Level.WARNING, problem + ". " + feature.explanation() + ". This is logged once");
        }
    }
}
