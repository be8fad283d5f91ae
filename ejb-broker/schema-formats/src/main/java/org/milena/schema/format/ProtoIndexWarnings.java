package org.milena.schema.format;

import com.squareup.wire.schema.Location;
import com.squareup.wire.schema.internal.parser.FieldElement;
import com.squareup.wire.schema.internal.parser.MessageElement;
import com.squareup.wire.schema.internal.parser.ProtoFileElement;
import com.squareup.wire.schema.internal.parser.TypeElement;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.milena.schema.SchemaLimits;

/**
 * Finds the messages in which a map precedes two nested messages. One index then means either of them, depending on the client, and readers notice
 * that only if the fields differ. It reads the syntax tree, because the place of a {@code map} is in neither the descriptor nor the stored text.
 */
final class ProtoIndexWarnings {

    private static final Comparator<Location> ORDER = Comparator.comparingInt(Location::getLine).thenComparingInt(Location::getColumn);

    private final Reasons warnings = new Reasons();
    private final boolean printed;

    private ProtoIndexWarnings(boolean printed) {
        this.printed = printed;
    }

    /** @param printed whether the text was printed from a descriptor, so that a {@code map} stands for an entry type after all nested messages */
    static List<String> of(ProtoFileElement file, boolean printed) {
        ProtoIndexWarnings check = new ProtoIndexWarnings(printed);
        messages(file.getTypes()).forEach(message -> check.visit(message, file.getPackageName() == null ? "" : file.getPackageName()));
        return check.warnings.toList();
    }

    private void visit(MessageElement message, String outer) {
        String name = JsonTrees.child(outer, message.getName());
        List<MessageElement> declared = messages(message.getNestedTypes()).filter(nested -> !isMapEntry(nested)).toList();
        firstMap(message).ifPresent(map -> {
            List<MessageElement> shifted = declared.stream().filter(nested -> ORDER.compare(map, nested.getLocation()) < 0).limit(2).toList();
            if (shifted.size() == 2) {
                warn(JsonTrees.child(name, shifted.get(0).getName()), JsonTrees.child(name, shifted.get(1).getName()));
            }
        });
        declared.forEach(nested -> visit(nested, name));
    }

    private void warn(String first, String second) {
        warnings.add(SchemaLimits.shorten("A map is declared before the nested messages '" + first + "' and '" + second + "', and clients disagree "
                + "on whether message indexes count it. If one is a whole key or value, consumers can read it as the other. Declare nested messages "
                + "before maps, or at the top level (MAP_BEFORE_NESTED_MESSAGES)."));
    }

    private Optional<Location> firstMap(MessageElement message) {
        Stream<Location> entryTypes = messages(message.getNestedTypes()).filter(ProtoIndexWarnings::isMapEntry).map(MessageElement::getLocation);
        Stream<Location> mapFields = printed ? Stream.empty()
                : message.getFields().stream().filter(field -> field.getType().startsWith("map<")).map(FieldElement::getLocation);
        return Stream.concat(entryTypes, mapFields).min(ORDER);
    }

    private static boolean isMapEntry(MessageElement message) {
        return message.getOptions().stream().anyMatch(option -> option.getName().equals("map_entry") && "true".equals(option.getValue()));
    }

    private static Stream<MessageElement> messages(List<TypeElement> types) {
        return types.stream().filter(MessageElement.class::isInstance).map(MessageElement.class::cast);
    }
}
