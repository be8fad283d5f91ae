package org.milena.setup.jms;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the texts in an application's classes and descriptors that matter when its provider changes. Texts that code computes are not found. */
final class Mentions {

    /** What a text is. A pattern is tried only on a file that contains one of the markers. */
    enum Kind {
        EXPORTED_NAME("java:jboss/exported/[\\w/.-]+", "java:jboss/exported/"),
        PROVIDER_API("org/apache/activemq/artemis|com/sun/messaging", "org/apache/activemq/artemis", "com/sun/messaging"),
        PROVIDER_PROPERTY("(_AMQ|_?HQ|AMQ|JMS_AMQ|JMS_HQ|JMS_SUN)_\\w+", "AMQ_", "HQ_", "JMS_SUN_"),
        /** Only at the start of a string constant. */
        ARTEMIS_ADDRESS("(?s)(?<=\\x01\\x00.)jms\\.(queue|topic)\\.[\\w.-]*", "jms.queue.", "jms.topic."),
        OBJECT_MESSAGE("jakarta/jms/ObjectMessage|jakarta/jms/Destination;Ljava/io/Serializable;", "jakarta/jms/"),
        MILENA_API("org/milena/(connector|cdi)", "org/milena/");

        private final Pattern pattern;
        private final List<String> markers;

        Kind(String pattern, String... markers) {
            this.pattern = Pattern.compile(pattern);
            this.markers = List.of(markers);
        }
    }

    /** One file that has the text. It is one of the application's own if there is such a file. */
    record Mention(Kind kind, String text, String file) {

        /** Frameworks refer to much that an application does not use. */
        boolean isInLibrary() {
            return LIBRARY.matcher(file).find();
        }
    }

    private static final Pattern LIBRARY = Pattern.compile("(^|/)lib/[^/]+[._]jar/");
    private static final Pattern PROVIDER_CLASS = Pattern.compile("(^|/)(org/apache/activemq|com/sun/messaging|jakarta/jms)/");

    private final Map<String, Mention> byText = new LinkedHashMap<>();

    /** @param content the file's bytes as ISO 8859-1 */
    void read(String file, String content) {
        if (PROVIDER_CLASS.matcher(file).find()) {
            return;
        }
        for (Kind kind : Kind.values()) {
            if (kind.markers.stream().anyMatch(content::contains)) {
                for (Matcher found = kind.pattern.matcher(content); found.find();) {
                    byText.merge(found.group(), new Mention(kind, found.group(), file), (first, next) -> first.isInLibrary() ? next : first);
                }
            }
        }
    }

    List<Mention> all() {
        return List.copyOf(byText.values());
    }
}
