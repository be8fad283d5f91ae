package org.milena.web.schemas;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.ArrayList;
import java.util.List;
import org.milena.records.content.PlainText;
import org.milena.schema.client.RegistryClientException;
import org.milena.schema.wire.RecordPart;
import org.milena.web.messages.MessageSchemas;

/** The latest schemas of a topic's key and value, for the topic's page. The page works without them if the registry is unavailable. */
@Named
@RequestScoped
public class TopicSchemas {

    private static final int MAX_SHOWN_LENGTH = 20_000;

    @Inject
    private MessageSchemas schemas;

    private List<Entry> entries;
    private String problem;

    /** @param part {@code key} or {@code value} */
    public record Entry(String part, String subject, String description, String text) {
    }

    public List<Entry> of(String topic) {
        if (entries == null) {
            entries = new ArrayList<>();
            try {
                for (RecordPart part : RecordPart.values()) {
                    String subject = part.subject(topic);
                    schemas.latest(subject).ifPresent(schema -> entries.add(new Entry(part.toString(), subject, schema.description(),
                            PlainText.escapeInvisible(PlainText.abbreviate(schema.parsed().prettyText(), MAX_SHOWN_LENGTH, false)))));
                }
            } catch (RegistryClientException e) {
                problem = e.getMessage();
            }
        }
        return entries;
    }

    /** Why {@link #of} may be incomplete, or null. */
    public String problemOf(String topic) {
        of(topic);
        return problem;
    }

    /** Whether the schemas come from an external registry, which has no pages here. */
    public boolean isExternal() {
        return schemas.isExternal();
    }
}
