package org.milena.web.topics;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Named;
import java.util.ArrayList;
import java.util.List;
import org.milena.broker.api.operation.TopicOperations.Retention;
import org.milena.web.page.Format;
import org.milena.web.page.Texts;

/** Summarizes a topic's cleanup policy and retention limits in a few words. */
@Named
@ApplicationScoped
public class Retentions {

    /** Returns the summary as display text, or "" if {@code retention} is null, as it is while the topic has no leader. */
    public String inWords(Retention retention) {
        if (retention == null) {
            return "";
        }
        if (retention.held()) { // the broker has suspended deletion, because the topic's configs are unknown
            return Texts.of("Topics", "kept.held");
        }
        List<String> parts = new ArrayList<>();
        if (retention.delete() && retention.ms() >= 0 && retention.ms() < Long.MAX_VALUE) {
            parts.add(Format.duration(retention.ms()));
        }
        if (retention.delete() && retention.bytes() >= 0) {
            parts.add(Texts.of("Topics", "kept.size", Format.bytes(retention.bytes())));
        }
        if (retention.compact()) {
            parts.add(Texts.of("Topics", "kept.compact"));
        }
        parts.replaceAll(part -> part.replace(' ', '\u00a0')); // a line breaks only between the parts
        return parts.isEmpty() ? Texts.of("Settings", "forever") : String.join(", ", parts);
    }
}
