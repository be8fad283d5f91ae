package org.milena.broker.handler.acl;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListSet;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.types.BoundField;
import org.apache.kafka.common.protocol.types.Schema;
import org.apache.kafka.common.protocol.types.Struct;
import org.apache.kafka.common.protocol.types.TaggedFields;
import org.apache.kafka.common.protocol.types.Type;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.authorizer.Authorization;
import org.milena.broker.authorizer.Authorizer;
import org.milena.broker.authorizer.Decision;
import org.milena.broker.authorizer.Operation;
import org.milena.broker.authorizer.Principal;
import org.milena.broker.authorizer.Resource;
import org.milena.broker.handler.Api;
import org.milena.broker.handler.ApiSpec;
import org.milena.broker.handler.RequestProcessor;
import org.milena.broker.handler.TestRequest;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.broker.testing.PrivateMessages;
import org.milena.broker.testing.TestAuthorizers;

/**
 * Keeps the table of docs/operate/security/acl-reference.md equal to the access rules.
 * For each API it builds a request from the schema, with one element in
 * every array, and records the ACLs that the rule requires. The rule runs as for the console, where it also covers the topics of Produce and Fetch.
 */
class AclReferenceTest {

    private static final Path REFERENCE = Path.of("../../docs/operate/security/acl-reference.md");

    @Test
    void theReferenceListsWhatEveryApiRequires(@TempDir Path dir) throws IOException {
        Map<String, String> documented = new HashMap<>();
        for (String line : Files.readAllLines(REFERENCE)) {
            String[] cells = line.split("\\|");
            if (cells.length > 2) {
                List.of(cells[1].trim().split(", ")).forEach(api -> documented.put(api, cells[2].trim()));
            }
        }
        Map<String, String> required = new TreeMap<>();
        try (EmbeddedBroker broker = EmbeddedBroker.start(dir)) {
            for (Api<?, ?> api : broker.broker().apis().all()) {
                required.put(api.spec().name(), required(new RequestProcessor(broker.broker().apis()), api.spec()));
            }
        }
        required.entrySet().removeIf(api -> api.getValue().equals(documented.get(api.getKey())));
        assertThat(required).as("APIs whose row is missing or different").isEmpty();
    }

    private static String required(RequestProcessor processor, ApiSpec api) {
        Set<String> acls = new ConcurrentSkipListSet<>();
        Authorizer recorder = new Authorizer() {
            @Override
            public Decision authorize(Principal principal, Operation operation, Resource resource) {
                operation.acl(resource).filter(acl -> acl.resource().scope() != Resource.Scope.ANY)
                        .ifPresent(acl -> acls.add(acl.resource().type() + " " + acl.operation()));
                return Decision.ALLOWED;
            }

            @Override
            public boolean allows(Principal principal, Operation operation, Resource resource) {
                return false;
            }
        };
        Principal client = TestAuthorizers.client("app");
        Authorization caller = new Authorization(recorder, new Principal(client.identity(), client.host(), Principal.Origin.REST, client.source()));
        short version = api instanceof ApiSpec.Kafka kafka ? kafka.lastVersionWithTopicNames() : api.maxVersion();
        if (api.kafkaKey() == ApiKeys.ADD_PARTITIONS_TO_TXN) {
            version = 3; // later versions are for brokers
        }
        TestRequest context = new TestRequest(api, version, caller, -1);
        processor.process(context, request(api, version), (served, request) -> served.noReply());
        context.await();
        return acls.isEmpty() ? "none" : String.join(", ", acls);
    }

    private static ApiMessage request(ApiSpec api, short version) {
        ApiMessage request = api instanceof ApiSpec.Private spec ? spec.key().newRequest() : api.kafkaKey().messageType.newRequest();
        Struct struct = (Struct) sample(PrivateMessages.schemas(request)[version], "");
        ByteBuffer bytes = ByteBuffer.allocate(struct.sizeOf());
        struct.writeTo(bytes);
        request.read(new ByteBufferAccessor(bytes.flip()), version);
        return request;
    }

    private static Object sample(Type type, String field) {
        if (type instanceof Schema schema) {
            Struct struct = new Struct(schema);
            for (BoundField each : schema.fields()) {
                struct.set(each, sample(each.def.type, each.def.name));
            }
            return struct;
        }
        if (type.isArray()) {
            return new Object[] {sample(type.arrayElementType().orElseThrow(), field)};
        }
        if (type instanceof TaggedFields) {
            return new TreeMap<>();
        }
        String name = type.toString();
        return switch (name) {
            case "BOOLEAN" -> false;
            case "INT8" -> (byte) (field.equals("resource_type") ? 2 : 0); // a topic, for configs and for ACLs
            case "INT16" -> (short) 0;
            case "UINT16", "INT32" -> 0;
            case "INT64" -> 0L;
            case "FLOAT64" -> 0d;
            case "UUID" -> Uuid.ZERO_UUID;
            default -> name.endsWith("STRING") ? "x" : name.endsWith("BYTES") ? ByteBuffer.allocate(1) : null;
        };
    }
}
