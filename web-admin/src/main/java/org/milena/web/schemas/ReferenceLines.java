package org.milena.web.schemas;

import java.util.List;
import java.util.stream.Collectors;
import org.milena.registry.model.Reference;
import org.milena.web.page.InputException;

/** Writes and reads a schema's references as lines of {@code name = subject:version}. Names and subjects may contain colons. */
final class ReferenceLines {

    private ReferenceLines() {
    }

    static String write(List<Reference> references) {
        return references.stream().map(reference -> reference.name() + " = " + reference.subject() + ":" + reference.version())
                .collect(Collectors.joining("\n"));
    }

    /** @throws InputException naming the first line that is not a reference */
    static List<Reference> read(String text) {
        return text.lines().map(String::strip).filter(line -> !line.isEmpty()).map(ReferenceLines::reference).toList();
    }

    private static Reference reference(String line) {
        int equals = line.contains(" = ") ? line.indexOf(" = ") + 1 : line.indexOf('='); // A URI's query can contain an equals sign.
        int colon = line.lastIndexOf(':');
        Integer version = SchemaParameters.number(line.substring(colon + 1).strip());
        if (equals < 1 || colon < equals || version == null || line.substring(equals + 1, colon).isBlank()) {
            throw new InputException(SchemaTexts.of("references.invalid", line));
        }
        return new Reference(line.substring(0, equals).strip(), line.substring(equals + 1, colon).strip(), version);
    }
}
