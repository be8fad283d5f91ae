package org.milena.web.messages;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import jakarta.json.Json;
import jakarta.json.JsonObject;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.StringReader;
import java.time.Instant;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.milena.broker.api.operation.OperationException;
import org.milena.broker.api.operation.RecordCursor;
import org.milena.broker.api.operation.RecordOperations.Header;
import org.milena.broker.api.operation.RecordOperations.StoredRecord;

/** An export of displaced records keeps every byte, and does not look whole after a failure. */
class DisplacedExportTest {

    /** Its base64 begins with a plus sign. */
    private static final byte[] BINARY = {(byte) 0xf8, 0, 1};

    private final ByteArrayOutputStream file = new ByteArrayOutputStream();
    private boolean isClosed;

    private static StoredRecord stored(byte[] key, byte[] value, List<Header> headers) {
        return new StoredRecord(7, Instant.EPOCH, key, key == null ? -1 : key.length, value, value == null ? -1 : value.length, headers);
    }

    private void export(ExportFormat format, RuntimeException failure, StoredRecord... records) throws IOException {
        Iterator<StoredRecord> remaining = List.of(records).iterator();
        new DisplacedExport("orders", 3, format, new RecordCursor() {
            @Override
            public StoredRecord next() {
                if (!remaining.hasNext() && failure != null) {
                    throw failure;
                }
                return remaining.hasNext() ? remaining.next() : null;
            }

            @Override
            public void close() {
                isClosed = true;
            }
        }).writeTo(file);
    }

    private List<String> lines() {
        return file.toString(UTF_8).lines().toList();
    }

    @Test
    void jsonLinesHaveBinaryContentAndAllHeaders() throws IOException {
        export(ExportFormat.JSON_LINES, null, stored(BINARY, null, Collections.nCopies(150, new Header("h", BINARY))));

        assertThat(lines()).hasSize(1);
        JsonObject line = Json.createReader(new StringReader(lines().get(0))).readObject();
        assertThat(line.toString()).startsWith("""
                {"partition":3,"offset":7,"timestamp":"1970-01-01T00:00:00Z","key":"+AAB","keyFormat":"base64","value":null,""");
        assertThat(line.getJsonArray("headers")).hasSize(150);
        assertThat(line).doesNotContainKey("headersTruncated");
        assertThat(isClosed).isTrue();
    }

    @Test
    void csvEncodesWhatItWouldOtherwiseAlter() throws IOException {
        export(ExportFormat.CSV, null, stored("plain".getBytes(UTF_8), null, List.of()),
                stored(BINARY, "=1+1".getBytes(UTF_8), List.of(new Header("a,=b", null))));

        assertThat(lines()).containsExactly("\ufeffpartition,offset,timestamp,key format,key,value format,value,headers",
                "3,7,1970-01-01T00:00:00Z,text,\"plain\",null,,",
                "3,7,1970-01-01T00:00:00Z,hex,\"f80001\",base64,\"PTErMQ==\",\"[{\"\"name\"\":\"\"a,\\u003db\"\",\"\"value\"\":null}]\"");
    }

    @ParameterizedTest
    @EnumSource
    void aFailureEndsTheFileWithItsCause(ExportFormat format) {
        OperationException failure = new OperationException((short) 56, "KAFKA_STORAGE_ERROR", true, "Object \"x\"\nis missing");

        assertThatIOException().isThrownBy(() -> export(format, failure, stored(null, BINARY, List.of()))).withCause(failure);

        assertThat(lines()).hasSize(format == ExportFormat.CSV ? 3 : 2).last().isEqualTo('"' + DisplacedExport.FAILED + "Object x is missing");
        assertThat(isClosed).isTrue();
    }
}
