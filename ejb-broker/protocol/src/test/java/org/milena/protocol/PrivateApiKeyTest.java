package org.milena.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.types.Schema;
import org.apache.kafka.common.protocol.types.Type;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The private APIs stay compatible with the brokers, connectors and tools of earlier releases. */
class PrivateApiKeyTest {

    /** One line per API and version, written from the classes of that release: key, version, sender, and the field types in wire order. */
    private static List<String> released(String commit) throws IOException {
        try (InputStream in = PrivateApiKeyTest.class.getResourceAsStream("/release/" + commit + "-private-apis.txt")) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8).lines().toList();
        }
    }

    private static List<String> current() {
        List<String> lines = new ArrayList<>();
        for (PrivateApiKey api : PrivateApiKey.values()) {
            for (short version = api.oldestVersion(); version <= api.latestVersion(); version++) {
                lines.add("%d v%d %s %s -> %s".formatted(api.id(), version, api.sender().softwareName(), layout(schema(api.newRequest(), version)),
                        layout(schema(api.newResponse(), version))));
            }
        }
        return lines;
    }

    static Schema schema(ApiMessage message, short version) {
        try {
            return ((Schema[]) message.getClass().getField("SCHEMAS").get(null))[version];
        } catch (ReflectiveOperationException e) {
            throw new AssertionError(e);
        }
    }

    /** On the wire, an element with one field is just that field. */
    private static Type unwrapped(Type element) {
        return element instanceof Schema schema && schema.numFields() == 1 ? schema.get(0).def.type : element;
    }

    private static String layout(Type type) {
        if (type instanceof Schema schema) {
            return Arrays.stream(schema.fields()).map(field -> layout(field.def.type)).collect(Collectors.joining(",", "{", "}"));
        }
        return type.arrayElementType().map(element -> (type.isNullable() ? "?[" : "[") + layout(unwrapped(element)) + "]").orElse(type.toString());
    }

    @Test
    void releasedVersionsAreUnchanged() throws IOException {
        Files.write(Files.createDirectories(Path.of("target", "release")).resolve("private-apis.txt"), current()); // to freeze a new release

        assertThat(released("0.2")).hasSize(19).isSubsetOf(current());
        assertThat(released("0.3")).isNotEmpty().isSubsetOf(current());
        assertThat(released("0.4")).isNotEmpty().isSubsetOf(current());
        assertThat(released("0.5")).isNotEmpty().isSubsetOf(current());
    }

    /** A broker closes the connection when it receives a key that it does not know. */
    @ParameterizedTest
    @EnumSource
    void anApiThatAReleaseLacksIsOptional(PrivateApiKey api) throws IOException {
        assertThat(api.isOptional() || released("0.2").stream().anyMatch(line -> line.startsWith(api.id() + " "))).isTrue();
    }

    @ParameterizedTest
    @EnumSource
    void eachIdBelongsToOneApi(PrivateApiKey api) {
        assertThat(PrivateApiKey.forId(api.id())).isSameAs(api);
        assertThat(ApiKeys.hasId(api.id())).isFalse();
    }

    @Test
    void otherIdsAreNoPrivateApis() {
        for (int id : new int[] {Short.MIN_VALUE, -1, ApiKeys.PRODUCE.id, 29_999, 30_099, Short.MAX_VALUE}) {
            assertThat(PrivateApiKey.forId(id)).as("id " + id).isNull();
        }
    }

    @Test
    void anUnknownVersionIsUnsupported() {
        assertThatThrownBy(() -> PrivateApiKey.XA_BRANCHES.readRequest(ByteBuffer.allocate(0), (short) 99))
                .isInstanceOf(UnsupportedVersionException.class)
                .hasMessage("Version 99 of XaBranches is not supported");
        assertThatThrownBy(() -> PrivateApiKey.XA_BRANCHES.readResponse(ByteBuffer.allocate(0), (short) -1))
                .isInstanceOf(UnsupportedVersionException.class);
    }

    @ParameterizedTest
    @EnumSource
    void aResponseHasTheVersionsOfItsRequest(PrivateApiKey api) {
        assertThat(api.newResponse().highestSupportedVersion()).isEqualTo(api.latestVersion());
        assertThat(api.newResponse().apiKey()).as("-1 if APIs share it").isIn(api.id(), (short) -1);
    }
}
