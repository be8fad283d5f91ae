package org.milena.schema.format;

import com.google.protobuf.AnyProto;
import com.google.protobuf.ApiProto;
import com.google.protobuf.DescriptorProtos;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.DescriptorValidationException;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.DurationProto;
import com.google.protobuf.EmptyProto;
import com.google.protobuf.FieldMaskProto;
import com.google.protobuf.Message;
import com.google.protobuf.SourceContextProto;
import com.google.protobuf.StructProto;
import com.google.protobuf.TimestampProto;
import com.google.protobuf.TypeProto;
import com.google.protobuf.WrappersProto;
import com.squareup.wire.schema.Location;
import com.squareup.wire.schema.internal.parser.ProtoFileElement;
import com.squareup.wire.schema.internal.parser.ProtoParser;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Base64;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.milena.schema.Dependency;
import org.milena.schema.InvalidSchemaException;
import org.milena.schema.SchemaLimits;
import org.milena.schema.SchemaType;

/** Parses and links one Protobuf schema with its imports. An import is a supplied dependency or a built-in file, never a path on disk. */
final class ProtoFiles {

    private static final Pattern BASE64 = Pattern.compile("[A-Za-z0-9+/\\r\\n]++={0,2}");
    private static final Pattern EDITION = Pattern.compile("(?m)^\\s{0,100}edition\\s{0,100}=\\s{0,100}[\"']");
    private static final Pattern COMMON_TYPE = Pattern.compile("google/type/[a-z_]+\\.proto");
    /** Each file sees the names of all files below it, which is quadratic in a chain of imports. */
    private static final long MAX_VISIBLE_NAMES = 40_000_000;
    private static final String NO_EDITIONS = "editions are not supported; use the syntax proto2 or proto3";
    private static final Map<String, FileDescriptor> WELL_KNOWN = Stream.of(AnyProto.getDescriptor(), ApiProto.getDescriptor(),
                    DescriptorProtos.getDescriptor(), DurationProto.getDescriptor(), EmptyProto.getDescriptor(), FieldMaskProto.getDescriptor(),
                    SourceContextProto.getDescriptor(), StructProto.getDescriptor(), TimestampProto.getDescriptor(), TypeProto.getDescriptor(),
                    WrappersProto.getDescriptor())
            .collect(Collectors.toMap(FileDescriptor::getName, file -> file));
    private static final String DECIMAL = """
            syntax = "proto3";
            package confluent.type;
            message Decimal { bytes value = 1; uint32 precision = 2; int32 scale = 3; }
            """;
    private static final String META = """
            syntax = "proto3";
            package confluent;
            import "google/protobuf/descriptor.proto";
            message Meta { string doc = 1; map<string, string> params = 2; repeated string tags = 3; }
            extend google.protobuf.FileOptions { Meta file_meta = 1088; }
            extend google.protobuf.MessageOptions { Meta message_meta = 1088; }
            extend google.protobuf.FieldOptions { Meta field_meta = 1088; }
            extend google.protobuf.EnumOptions { Meta enum_meta = 1088; }
            extend google.protobuf.EnumValueOptions { Meta enum_value_meta = 1088; }
            """;
    /** Confluent's serializers send no references for these files. */
    private static final Map<String, String> CONFLUENT = Map.of("confluent/meta.proto", META, "confluent/type/decimal.proto", DECIMAL,
            "confluent/types/decimal.proto", DECIMAL);

    private final Map<String, String> supplied = new HashMap<>();
    private final Map<String, FileDescriptor> linked = new HashMap<>(WELL_KNOWN);
    private final Set<String> started = new HashSet<>();
    private final Allowance nameLength;
    private final ProtoText.Escapes escapes;
    private FileDescriptor meta;
    private long visibleNames;
    private List<String> indexWarnings = List.of();

    /** A file that waits for its imports. It has either a syntax tree or a descriptor. */
    private record Unlinked(String name, ProtoFileElement source, FileDescriptorProto descriptor, Iterator<String> imports) {
    }

    ProtoFiles(List<Dependency> dependencies, Allowance nameLength, ProtoText.Escapes escapes) {
        this.escapes = escapes;
        this.nameLength = nameLength;
        dependencies.forEach(dependency -> supplied.putIfAbsent(dependency.name(), dependency.text()));
    }

    static boolean isDescriptor(String text) {
        return BASE64.matcher(text.strip()).matches();
    }

    /** @param text {@code .proto} text, or a {@code FileDescriptorProto} in base64 */
    FileDescriptor parse(String name, String text) throws IOException, DescriptorValidationException, InvalidSchemaException {
        Deque<Unlinked> chain = new ArrayDeque<>(List.of(read(name, text)));
        while (true) {
            Unlinked file = chain.peek();
            if (file.imports.hasNext()) {
                String imported = file.imports.next();
                if (!linked.containsKey(imported)) {
                    if (!started.add(imported)) {
                        throw new IllegalArgumentException("the file \"" + imported + "\" imports itself, directly or through others");
                    }
                    chain.push(read(imported, source(imported)));
                }
            } else {
                ProtoFileElement tree = file.source != null ? file.source : syntaxTree(file.name, toText(file.descriptor));
                FileDescriptor result = link(file.name, tree);
                chain.pop();
                if (chain.isEmpty()) {
                    indexWarnings = ProtoIndexWarnings.of(tree, file.source == null);
                    return result;
                }
                linked.put(file.name, result);
            }
        }
    }

    /** The {@link ProtoIndexWarnings} of the file that {@link #parse} has returned. */
    List<String> indexWarnings() {
        return indexWarnings;
    }

    private Unlinked read(String name, String text) {
        if (!isDescriptor(text)) {
            ProtoFileElement source = syntaxTree(name, text);
            return new Unlinked(name, source, null, imports(source).iterator());
        }
        FileDescriptorProto proto;
        try {
            proto = FileDescriptorProto.parseFrom(Base64.getMimeDecoder().decode(text.strip()));
        } catch (IOException | IllegalArgumentException e) {
            throw new IllegalArgumentException("it is neither .proto text nor a FileDescriptorProto in base64", e);
        }
        if (proto.hasEdition()) {
            throw new IllegalArgumentException(NO_EDITIONS);
        }
        return new Unlinked(name, null, proto, proto.getDependencyList().iterator());
    }

    private ProtoFileElement syntaxTree(String name, String text) {
        String prepared = ProtoText.prepare(text, escapes);
        if (EDITION.matcher(prepared).find()) {
            throw new IllegalArgumentException(NO_EDITIONS);
        }
        return ProtoParser.Companion.parse(Location.get(name), prepared);
    }

    private static List<String> imports(ProtoFileElement source) {
        return ProtoConverter.imports(source).stream().map(ProtoText::string).toList();
    }

    private FileDescriptor link(String name, ProtoFileElement source) throws DescriptorValidationException {
        FileDescriptor[] imports = files(imports(source));
        ProtoNames names = new ProtoNames();
        Stream.of(imports).forEach(names::add);
        visibleNames += names.size();
        if (visibleNames > MAX_VISIBLE_NAMES) {
            throw new IllegalArgumentException("its files import more than " + MAX_VISIBLE_NAMES + " names together");
        }
        ProtoConverter converter = new ProtoConverter(source, names, nameLength.renewed());
        FileDescriptor file = build(converter.convert(name), imports);
        if (!converter.hasCustomOptions()) {
            return file;
        }
        names.add(file); // the file may define the options that it uses
        addConfluentOptions(names);
        return FileDescriptor.buildFrom(new ProtoConverter(source, names, nameLength.renewed()).convert(name), imports);
    }

    /** Confluent's tools use these options without importing their file. */
    private void addConfluentOptions(ProtoNames names) throws DescriptorValidationException {
        if (meta == null) {
            meta = link("meta.proto", syntaxTree("meta.proto", META));
        }
        names.addExtensions(meta.getExtensions().stream()
                .filter(option -> names.extensions().findImmutableExtensionByName(option.getFullName()) == null
                        && names.extensions().findImmutableExtensionByNumber(option.getContainingType(), option.getNumber()) == null).toList());
    }

    private String toText(FileDescriptorProto proto) throws IOException, DescriptorValidationException, InvalidSchemaException {
        ProtoNames names = new ProtoNames();
        names.add(build(proto, files(proto.getDependencyList())));
        addConfluentOptions(names);
        String text = ProtoPrinter.print(FileDescriptorProto.parseFrom(proto.toByteString(), names.extensions()), names, false, nameLength.renewed());
        SchemaLimits.checkText(SchemaType.PROTOBUF, text);
        return text;
    }

    private FileDescriptor build(FileDescriptorProto file, FileDescriptor[] imports) throws DescriptorValidationException {
        measureNames(file, ProtoConverter.checkLength(file.getPackage()).length(), nameLength.renewed());
        return FileDescriptor.buildFrom(file, imports);
    }

    /** Linking gives every declaration its full name. */
    private static void measureNames(Message parent, long scopeLength, Allowance allowance) {
        for (Object member : parent.getAllFields().values()) {
            for (Object element : member instanceof List<?> elements ? elements : List.of()) {
                if (element instanceof Message declaration) {
                    FieldDescriptor name = declaration.getDescriptorForType().findFieldByName("name");
                    long length = name == null ? 0 : scopeLength + 1 + declaration.getField(name).toString().length();
                    allowance.spend(length);
                    measureNames(declaration, length, allowance);
                }
            }
        }
    }

    private FileDescriptor[] files(List<String> imports) {
        return imports.stream().map(linked::get).toArray(FileDescriptor[]::new);
    }

    private String source(String name) throws IOException {
        String text = supplied.getOrDefault(name, CONFLUENT.get(name));
        if (text != null) {
            return text;
        }
        try (InputStream builtIn = COMMON_TYPE.matcher(name).matches() ? ProtoFiles.class.getResourceAsStream("/" + name) : null) {
            if (builtIn == null) {
                throw new IllegalArgumentException("the import \"" + name + "\" has no reference with that name");
            }
            return new String(builtIn.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
