package org.milena.protocol;

import java.lang.reflect.Field;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.common.protocol.types.BoundField;
import org.apache.kafka.common.protocol.types.Schema;
import org.apache.kafka.common.protocol.types.Struct;
import org.apache.kafka.common.protocol.types.Type;
import org.junit.jupiter.api.Test;
import org.milena.protocol.message.BranchAction;
import org.milena.protocol.message.CatalogAction;
import org.milena.protocol.message.FinishAction;
import org.milena.protocol.message.KeyWait;
import org.milena.protocol.message.OperatorAction;
import org.milena.protocol.message.ShareRecordAction;
import org.milena.protocol.message.ShareRecordState;
import org.milena.protocol.message.ShareStateAction;
import org.milena.testing.release.FrozenList;
import org.milena.testing.release.JavaApi;

/**
 * Every released version of a private request or response is encoded as that release encoded it. A sample's values derive from the names of its
 * fields, so the bytes also change if two fields of one type swap places. A released field therefore keeps its name.
 */
class ReleasedBytesTest {

    private static final Map<Class<?>, String> RELEASED_NAMES = Map.of(BranchAction.class, "XaBranchSchemas$Action",
            OperatorAction.class, "XaAdminSchemas$Action", ShareStateAction.class, "ShareStateSchemas$Action",
            ShareRecordAction.class, "ShareRecordSchemas$Action", ShareRecordState.class, "ShareRecordSchemas$State",
            KeyWait.class, "ShareRecordSchemas$KeyWait", FinishAction.class, "FinishRecordSchemas$Action",
            CatalogAction.class, "JmsCatalogSchemas$Action");

    private final FrozenList today = new FrozenList();

    @Test
    void requestsAndResponsesKeepTheirBytes() throws Exception {
        today.offer("header versions " + PrivateApiKey.REQUEST_HEADER_VERSION + " and " + PrivateApiKey.RESPONSE_HEADER_VERSION);
        for (PrivateApiKey api : PrivateApiKey.values()) {
            for (short version = api.oldestVersion(); version <= api.latestVersion(); version++) {
                describe(api, version, "request", api.newRequest());
                describe(api, version, "response", api.newResponse());
            }
        }

        today.assertCompatibleWith("private-api-bytes", "0.5");
    }

    /** The enums are sent as their ordinals. The constants are Milena's tags and codes within Kafka's own messages. */
    @Test
    void codesAndTagsKeepTheirNumbers() throws Exception {
        for (Class<?> type : JavaApi.publicTypesBeside(BranchAction.class)) {
            if (type.isEnum()) {
                String name = RELEASED_NAMES.getOrDefault(type, type.getSimpleName());
                Stream.of(type.getEnumConstants()).forEach(constant -> today.offer(name + " " + constant + " = " + ((Enum<?>) constant).ordinal()));
            }
        }
        for (Class<?> type : List.of(PrivateAcknowledgeTypes.class, PrivateProduceFields.class)) {
            for (Field constant : type.getFields()) {
                today.offer(type.getSimpleName() + " " + constant.getName() + " = " + constant.get(null));
            }
        }

        today.assertCompatibleWith("private-api-codes", "0.5");
    }

    private void describe(PrivateApiKey api, short version, String direction, ApiMessage message) {
        Schema schema = PrivateApiKeyTest.schema(message, version);
        String name = api.id() + " v" + version + " " + direction;
        String full = encode(message, version, struct(schema, false));
        String withNulls = encode(message, version, struct(schema, true));
        today.offer(name + ": " + full);
        if (!withNulls.equals(full)) {
            today.offer(name + " with nulls: " + withNulls);
        }
    }

    /** The sample passes through the generated code in both directions. */
    private static String encode(ApiMessage message, short version, Struct sample) {
        ByteBuffer written = ByteBuffer.allocate(sample.sizeOf());
        sample.writeTo(written);
        message.read(new ByteBufferAccessor(written.flip()), version);
        ByteBuffer bytes = MessageUtil.toByteBufferAccessor(message, version).buffer();
        return "0x" + HexFormat.of().formatHex(MessageUtil.byteBufferToArray(bytes));
    }

    private static Struct struct(Schema schema, boolean withNulls) {
        Struct struct = new Struct(schema);
        for (BoundField field : schema.fields()) {
            struct.set(field, value(field.def.name, field.def.type, withNulls));
        }
        return struct;
    }

    private static Object value(String name, Type type, boolean withNulls) {
        if (withNulls && type.isNullable()) {
            return null;
        }
        if (type instanceof Schema schema) {
            return struct(schema, withNulls);
        }
        Optional<Type> element = type.arrayElementType();
        return element.isPresent() ? new Object[] {value(name, element.get(), withNulls)} : scalar(name, type);
    }

    private static Object scalar(String name, Type type) {
        int hash = name.hashCode();
        return switch (type.toString()) {
            case "BOOLEAN" -> Boolean.valueOf(hash % 2 == 0);
            case "INT8" -> Byte.valueOf((byte) hash);
            case "INT16" -> Short.valueOf((short) hash);
            case "INT32" -> Integer.valueOf(hash);
            case "INT64" -> Long.valueOf((long) hash * Integer.MAX_VALUE);
            case "FLOAT64" -> Double.valueOf(hash / 8.0);
            case "UUID" -> new Uuid(hash, ~hash);
            case "STRING", "NULLABLE_STRING" -> name + "€";
            case "BYTES", "NULLABLE_BYTES" -> ByteBuffer.wrap(name.getBytes(StandardCharsets.UTF_8));
            default -> throw new IllegalArgumentException("Add a sample value of the type " + type + ", for the field " + name);
        };
    }
}
