package org.milena.schema.wire;

import static org.milena.schema.wire.ProtobufBytes.fields;
import static org.milena.schema.wire.ProtobufBytes.text;
import static org.milena.schema.wire.ProtobufBytes.varint;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.milena.schema.InvalidPayloadException;
import org.milena.schema.SchemaLimits;

/**
 * The message indexes of one Protobuf file. They start a payload, and are the path from the file to the message's type: their count and then each
 * index, as zigzag varints. A single 0 stands for the first message, and so does a payload without indexes, which KafkaJS writes. Immutable.
 *
 * <p>An index is a position in the registered descriptor, where the entry types of maps are nested messages too. Some clients do not count those, so
 * indexes that lead to an entry type are tried again without them.
 *
 * <p>Indexes from a client with another numbering can also lead to a sibling. A payload is therefore refused if its fields fit such a sibling, but
 * not the selected message. It is never read as the sibling, because it may also come from a newer version of the selected message.
 */
public final class MessageIndexes {

    /** The smallest tag of a field. A payload that starts below it must start with indexes. */
    private static final int FIRST_TAG = 8;
    /** Limits the work for one payload. */
    private static final int MAX_CANDIDATES = 100;
    private static final String REMEDY = "Clients disagree on whether the indexes count maps. Declare nested messages before maps or at the top "
            + "level, then register that file and rebuild the producer";

    // field numbers in descriptor.proto
    private static final int FILE_PACKAGE = 2;
    private static final int FILE_MESSAGES = 4;
    private static final int MESSAGE_NAME = 1;
    private static final int MESSAGE_NESTED = 3;
    private static final int MESSAGE_OPTIONS = 7;
    private static final int OPTION_MAP_ENTRY = 7;

    private final Scope file;

    /** How a client has numbered nested messages, in the order in which they are tried. */
    private enum Numbering {
        AS_REGISTERED, WITHOUT_ENTRIES,
        /** With the entry types in other places, which identifies a message only if it has no siblings. */
        ENTRIES_MOVED
    }

    /**
     * A file or a message. Of the {@code nested} messages, those that are not entry types are {@code declared}.
     *
     * @param fields null if no enclosing message has a map, so that all clients give it the same indexes
     */
    private record Scope(String name, boolean mapEntry, List<Scope> nested, List<Scope> declared, MessageFields fields) {

        /** The messages that an index can mean: its client has counted none, some or all of the entry types before them. */
        Stream<Scope> candidates(int index) {
            int first = Math.max(0, index - (nested.size() - declared.size()));
            int last = Math.min(index, declared.size() - 1);
            return first > last ? Stream.empty() : declared.subList(first, last + 1).stream();
        }

        Scope child(int index, Numbering numbering) {
            List<Scope> choices = numbering == Numbering.WITHOUT_ENTRIES ? declared : nested;
            if (index >= choices.size()) {
                return null;
            }
            if (choices.get(index).mapEntry) {
                return numbering == Numbering.ENTRIES_MOVED && declared.size() == 1 ? declared.get(0) : null;
            }
            return choices.get(index);
        }
    }

    private MessageIndexes(Scope file) {
        this.file = file;
    }

    /**
     * @param fileDescriptorProto as the registry returns it. A generated class's own descriptor may number the messages differently.
     * @throws IllegalArgumentException if the descriptor is damaged
     */
    public static MessageIndexes of(byte[] fileDescriptorProto) {
        ByteBuffer file = ByteBuffer.wrap(fileDescriptorProto);
        return new MessageIndexes(scope(text(file, FILE_PACKAGE), false, null, fields(file, FILE_MESSAGES), 0));
    }

    /** Returns the full name of the payload's message, and moves the position to the start of that message. */
    public String read(ByteBuffer payload) throws InvalidPayloadException {
        if (file.nested.isEmpty()) {
            throw new InvalidPayloadException("the schema defines no message");
        }
        int start = payload.position();
        if (payload.hasRemaining() && payload.get() != 0) {
            for (Numbering numbering : Numbering.values()) {
                Scope message = follow(payload.position(start), numbering);
                if (message != null) {
                    requireUnambiguous(message, payload, start);
                    return message.name;
                }
            }
            payload.position(start);
            if (Byte.toUnsignedInt(payload.get(start)) < FIRST_TAG) {
                throw new InvalidPayloadException("its message indexes select no message of the schema"
                        + fittingCandidate(payload, start).map(other -> ", but may mean " + other.name + ". " + REMEDY).orElse(""));
            }
        }
        return file.nested.get(0).name;
    }

    /** @param payload its position is after the indexes, which begin at {@code start} */
    private void requireUnambiguous(Scope selected, ByteBuffer payload, int start) throws InvalidPayloadException {
        if (selected.fields == null || selected.fields.fit(payload)) {
            return;
        }
        Optional<Scope> other = fittingCandidate(payload, start);
        if (other.isPresent()) {
            throw new InvalidPayloadException("its message indexes select " + selected.name + ", but its fields are those of " + other.get().name
                    + ". " + REMEDY);
        }
    }

    /** Finds a message that has the payload's fields, and to which some client gives the payload's indexes. */
    private Optional<Scope> fittingCandidate(ByteBuffer payload, int start) {
        ByteBuffer in = payload.duplicate().position(start);
        int count = index(in);
        List<Scope> candidates = List.of(file);
        for (int i = 0; i < count && !candidates.isEmpty(); i++) {
            int index = index(in);
            candidates = candidates.stream().flatMap(scope -> scope.candidates(index)).limit(MAX_CANDIDATES).toList();
        }
        return candidates.stream().filter(candidate -> candidate.fields != null && candidate.fields.fit(in)).findFirst();
    }

    private Scope follow(ByteBuffer payload, Numbering numbering) {
        int count = index(payload);
        Scope scope = count > 0 ? file : null;
        for (int i = 0; i < count && scope != null; i++) {
            int index = index(payload);
            scope = index < 0 ? null : scope.child(index, numbering);
        }
        return scope;
    }

    /** Returns the bytes that precede a message with this full name. */
    public byte[] encode(String messageName) throws InvalidPayloadException {
        List<Integer> path = new ArrayList<>();
        if (!find(file, messageName, path)) {
            throw new InvalidPayloadException("the schema has no message " + messageName);
        }
        if (path.equals(List.of(0))) {
            path.clear();
        }
        path.add(0, path.size());
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        for (int number : path) {
            int rest = number << 1;
            for (; rest > 0x7f; rest >>>= 7) {
                bytes.write(rest | 0x80);
            }
            bytes.write(rest);
        }
        return bytes.toByteArray();
    }

    private static boolean find(Scope scope, String name, List<Integer> path) {
        for (int i = 0; i < scope.nested.size(); i++) {
            Scope child = scope.nested.get(i);
            if (!child.mapEntry && name.startsWith(child.name) && (name.equals(child.name) || find(child, name, path))) {
                path.add(0, i);
                return true;
            }
        }
        return false;
    }

    private static Scope scope(String name, boolean mapEntry, MessageFields own, List<ByteBuffer> messages, int depth) {
        if (depth > SchemaLimits.MAX_DEPTH && !messages.isEmpty()) {
            throw new IllegalArgumentException("The Protobuf descriptor is nested more than " + SchemaLimits.MAX_DEPTH + " levels deep");
        }
        boolean indexesVary = own != null || messages.stream().anyMatch(MessageIndexes::isMapEntry);
        List<Scope> nested = new ArrayList<>();
        for (ByteBuffer message : messages) {
            String fullName = (name.isEmpty() ? "" : name + ".") + text(message, MESSAGE_NAME);
            boolean entry = isMapEntry(message);
            MessageFields messageFields = indexesVary && !entry ? new MessageFields(message) : null;
            nested.add(scope(fullName, entry, messageFields, fields(message, MESSAGE_NESTED), depth + 1));
        }
        return new Scope(name, mapEntry, nested, nested.stream().filter(message -> !message.mapEntry).toList(), own);
    }

    private static boolean isMapEntry(ByteBuffer message) {
        return fields(message, MESSAGE_OPTIONS).stream().flatMap(options -> fields(options, OPTION_MAP_ENTRY).stream())
                .anyMatch(value -> varint(value) != 0);
    }

    /** Returns a negative number if the bytes are not an index. */
    private static int index(ByteBuffer in) {
        long zigzag = varint(in);
        return zigzag < 0 || zigzag > Integer.MAX_VALUE || (zigzag & 1) != 0 ? -1 : (int) (zigzag >> 1);
    }
}
