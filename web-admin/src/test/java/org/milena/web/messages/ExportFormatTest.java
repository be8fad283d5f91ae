package org.milena.web.messages;

import static org.assertj.core.api.Assertions.assertThat;
import static org.milena.web.messages.HeaderLinesTest.bytes;
import static org.milena.web.messages.HeaderLinesTest.header;

import java.io.IOException;
import java.io.StringWriter;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.milena.broker.api.operation.RecordOperations.Header;
import org.milena.broker.api.operation.RecordOperations.StoredRecord;
import org.milena.records.Message;
import org.milena.records.Search;
import org.milena.records.content.ContentReader;
import org.milena.records.content.RegisteredSchema;
import org.milena.schema.SchemaType;
import org.milena.schema.format.Schemas;

class ExportFormatTest {

    private static final Instant TIME = Instant.parse("2026-12-24T06:00:00.120Z");

    @Test
    void bothFormatsKeepTheBranchOfAUnion() throws Exception {
        RegisteredSchema schema = new RegisteredSchema(1, null, null, Schemas.parse(SchemaType.AVRO, "[\"int\",\"long\"]", List.of()));
        byte[] value = schema.encode("7", null, Map.of("", "long"));
        List<Message> messages = List.of(new Message(0, new StoredRecord(0, Instant.EPOCH, null, -1, value, value.length, List.of())));
        StringWriter csv = new StringWriter();
        StringWriter json = new StringWriter();

        ExportFormat.CSV.write(messages, List.of(), new ContentReader((id, subject) -> schema), csv);
        ExportFormat.JSON_LINES.write(messages, List.of(), new ContentReader((id, subject) -> schema), json);

        assertThat(csv.toString()).contains("headers,key branches,value branches\r\n").endsWith(",,\"{\"\"\"\":\"\"long\"\"}\"\r\n");
        assertThat(json.toString()).contains("\"value\":\"7\",\"valueFormat\":\"schema\",\"valueBranches\":{\"\":\"long\"}");
    }

    @Test
    void writesCsv() throws IOException {
        assertThat(write(ExportFormat.CSV, record(7, TIME, "k", "a \"b\", c\nd", header("h", "=1")),
                record(8, TIME, new byte[] {0, (byte) 0xff}, null)))
                .isEqualTo("""
                \ufeffpartition,offset,timestamp,key format,key,value format,value,headers
                3,7,2026-12-24T06:00:00.120Z,text,"k",text,"a ""b"", c
                d","[{""name"":""h"",""value"":""=1""}]"
                3,8,2026-12-24T06:00:00.120Z,base64,"AP8=",null,,
                """.replaceAll("(?<!c)\n", "\r\n"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"=1+1", "+1", "-1+1", "@SUM(A1)", "\tä", "\rä", "\nä", "\uff1d1+1", "=HYPERLINK(\"http://x\",\"y\")"})
    void noCellIsAFormula(String text) throws IOException {
        String quoted = "\"'" + text.replace("\"", "\"\"") + "\"";
        assertThat(write(ExportFormat.CSV, record(7, TIME, text, text))).contains(",text," + quoted + ",text," + quoted + ",");
    }

    @Test
    void noFormulaFollowsASemicolon() throws IOException {
        assertThat(write(ExportFormat.CSV, record(7, TIME, "ä;=1+2;ö", "-1"))).contains(",text,\"ä;'=1+2;ö\",text,\"-1\",");
    }

    @Test
    void writesJsonLines() throws IOException {
        StoredRecord truncated = new StoredRecord(9, TIME, null, -1, bytes("be"), 1000, List.of());
        assertThat(write(ExportFormat.JSON_LINES, record(7, TIME, "k", "{\"a\":\n1}", header("h", null)),
                record(8, TIME, new byte[] {0, (byte) 0xff}, null), truncated))
                .isEqualTo("""
                        {"partition":3,"offset":7,"timestamp":"2026-12-24T06:00:00.120Z","key":"k","value":"{\\"a\\":\\n1}",\
                        "headers":[{"name":"h","value":null}]}
                        {"partition":3,"offset":8,"timestamp":"2026-12-24T06:00:00.120Z","key":"AP8=","keyFormat":"base64","value":null,"headers":[]}
                        {"partition":3,"offset":9,"timestamp":"2026-12-24T06:00:00.120Z","key":null,"value":"be","valueBytes":1000,"headers":[]}
                        """);
    }

    @Test
    void marksTruncatedPartsInAnExtraColumn() throws IOException {
        StoredRecord truncated = new StoredRecord(9, TIME, bytes("k"), 2000, bytes("be"), 1000, List.of());

        assertThat(write(ExportFormat.CSV, record(7, TIME, "k", "v"), truncated).lines()).satisfiesExactly(
                line -> assertThat(line).endsWith(",headers,truncated"),
                line -> assertThat(line).endsWith("\"v\",,"),
                line -> assertThat(line).endsWith("\"be\",,key value"));
        assertThat(write(ExportFormat.JSON_LINES, truncated)).contains("\"keyBytes\":2000");
    }

    @Test
    void marksAnIncompleteListOnItsLastLine() throws IOException {
        Search.Progress cancelled = new Search.Progress(Search.State.CANCELLED, 1, 9, 1, 1, 1, false, 2, List.of(), List.of("no leader"));
        Message message = new Message(3, record(7, TIME, "k", "v"));
        StringWriter out = new StringWriter();

        ExportFormat.JSON_LINES.write(List.of(message, message), ExportFormat.whyIncomplete(cancelled, false), new ContentReader(null), out);

        assertThat(out.toString().lines()).satisfiesExactly(line -> assertThat(line).doesNotContain("listTruncated"),
                line -> assertThat(line).endsWith("\"listTruncated\":[\"unfinished\",\"unreadable-partitions\",\"open-transaction\"]}"));
    }

    @Test
    void fileNamesAreSafe() {
        assertThat(ExportFormat.CSV.fileName("..\"a\r\n/b 주문", TIME, false)).isEqualTo("_a___b___-20261224-060000.csv");
        assertThat(ExportFormat.JSON_LINES.fileName("orders.v1", TIME, true)).isEqualTo("orders.v1-20261224-060000-partial.jsonl");
    }

    private static String write(ExportFormat export, StoredRecord... records) throws IOException {
        StringWriter out = new StringWriter();
        export.write(List.of(records).stream().map(stored -> new Message(3, stored)).toList(), List.of(), new ContentReader(null), out);
        return out.toString();
    }

    private static StoredRecord record(long offset, Instant time, String key, String value, Header... headers) {
        return record(offset, time, bytes(key), bytes(value), headers);
    }

    private static StoredRecord record(long offset, Instant time, byte[] key, byte[] value, Header... headers) {
        return new StoredRecord(offset, time, key, key.length, value, value == null ? -1 : value.length, List.of(headers));
    }
}
