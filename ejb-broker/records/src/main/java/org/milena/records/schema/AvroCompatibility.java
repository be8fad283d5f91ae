package org.milena.records.schema;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.avro.Schema;
import org.apache.avro.SchemaCompatibility;
import org.apache.avro.SchemaCompatibility.Incompatibility;

/** Runs Avro's compatibility checker and rewords its findings, which locate a field by its position, so that they name the field. */
final class AvroCompatibility {

    private final List<String> problems;
    private final Set<String> explained = new HashSet<>();

    AvroCompatibility(List<String> problems) {
        this.problems = problems;
    }

    void check(Schema reader, Schema writer, String parent) {
        for (Incompatibility found : SchemaCompatibility.checkReaderWriterCompatibility(reader, writer).getResult().getIncompatibilities()) {
            if (problems.size() < SchemaLimits.MAX_REASONS) {
                report(found, path(reader, found.getLocation(), parent));
            }
        }
    }

    private void report(Incompatibility found, String path) {
        Schema reader = found.getReaderFragment();
        Schema writer = found.getWriterFragment();
        String problem = switch (found.getType()) {
            case READER_FIELD_MISSING_DEFAULT_VALUE -> "is not in the data and has no default value";
            case TYPE_MISMATCH -> "is written as " + name(writer) + ", which cannot be read as " + name(reader);
            case NAME_MISMATCH -> "is written as " + name(writer) + ", but read as " + name(reader) + " without an alias for that name";
            case FIXED_SIZE_MISMATCH -> "is written with " + writer.getFixedSize() + " bytes, but read with " + reader.getFixedSize();
            case MISSING_ENUM_SYMBOLS -> "can have the symbols " + found.getMessage() + ", for which the reader's enum has no symbol or default";
            case MISSING_UNION_BRANCH -> explainBranches(reader, writer, path) ? null
                    : "is written as " + name(writer) + ", which does not fit the union " + name(reader);
        };
        if (problem != null) {
            String reason = SchemaLimits.shorten((path.isEmpty() ? "The value " : "Field '" + path + "' ") + problem) + " (" + found.getType() + ").";
            if (!problems.contains(reason)) {
                problems.add(reason);
            }
        }
    }

    /** The checker does not say why a union's branch of the same name is incompatible. Returns whether a reason was found there. */
    private boolean explainBranches(Schema union, Schema writer, String path) {
        int before = problems.size();
        for (Schema written : writer.isUnion() ? writer.getTypes() : List.of(writer)) {
            Integer index = union.getIndexNamed(written.getFullName());
            if (index != null && explained.size() < SchemaLimits.MAX_REASONS && explained.add(written.getFullName() + " " + scope(written, path))) {
                check(union.getTypes().get(index), written, path);
            }
        }
        return problems.size() > before;
    }

    /** A record is explained once, which ends the recursion of recursive types. */
    private static String scope(Schema written, String path) {
        return written.getType() == Schema.Type.RECORD ? "" : path;
    }

    /** Converts a location such as {@code /fields/2/type/items/fields/0}. Numbers of union branches are skipped. */
    private static String path(Schema reader, String location, String parent) {
        String path = parent;
        Schema current = reader;
        String[] steps = location.split("/");
        for (int i = 0; i < steps.length; i++) {
            if (steps[i].equals("fields") && current.getType() == Schema.Type.RECORD && i + 1 < steps.length) {
                int position = Integer.parseInt(steps[++i]);
                if (position >= current.getFields().size()) {
                    break;
                }
                path = JsonTrees.child(path, current.getFields().get(position).name());
                current = current.getFields().get(position).schema();
            } else if (steps[i].equals("items") && current.getType() == Schema.Type.ARRAY) {
                path += "[]";
                current = current.getElementType();
            } else if (steps[i].equals("values") && current.getType() == Schema.Type.MAP) {
                path += "{}";
                current = current.getValueType();
            }
        }
        return path;
    }

    static String name(Schema type) {
        return type.isUnion() ? type.getTypes().stream().map(Schema::getFullName).toList().toString() : type.getFullName();
    }
}
