package org.milena.broker.handler.share;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.milena.broker.api.access.AuditTrail.Query;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.GroupOperations.PartitionName;
import org.milena.broker.api.operation.OperationException;
import org.milena.broker.api.operation.QueueStatus;
import org.milena.broker.api.operation.ShareGroupOperations;
import org.milena.broker.api.operation.UnfinishedRecord.KeyWait;
import org.milena.broker.api.operation.UnfinishedRecord.Listing;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.protocol.DeliveryTime;

/** What an operator at one broker does with a {@link ShareQueue}. A failed operation throws its {@link OperationException}. */
record QueueOperator(EmbeddedBroker broker, Caller caller, String name) {

    static final Caller ANNA = new Caller("anna", Caller.Origin.CONSOLE, "192.0.2.1");
    static final Instant FAR = Instant.parse("2200-01-01T00:00:00Z");

    QueueOperator(EmbeddedBroker broker, ShareQueue queue) {
        this(broker, ANNA, queue.name);
    }

    /** @param deliverAt the value of the header; null for none */
    static SimpleRecord record(String key, Object deliverAt) {
        Header[] headers = deliverAt == null ? new Header[0]
                : new Header[] {new RecordHeader(DeliveryTime.HEADER, deliverAt.toString().getBytes(UTF_8))};
        return new SimpleRecord(System.currentTimeMillis(), key == null ? null : key.getBytes(UTF_8), new byte[1], headers);
    }

    static <T> T get(CompletionStage<T> stage) {
        try {
            return stage.toCompletableFuture().join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof OperationException failure ? failure : e;
        }
    }

    static void assertFails(Runnable operation, String error, String cause) {
        assertThatThrownBy(operation::run).hasMessageContaining(cause)
                .isInstanceOfSatisfying(OperationException.class, e -> assertThat(e.error()).as(e.getMessage()).isEqualTo(error));
    }

    ShareGroupOperations shares() {
        return broker.broker().operations().shareGroups();
    }

    Listing list(long fromOffset, int maxRecords) {
        return get(shares().unfinishedRecords(caller, name, new PartitionName(name, 0), fromOffset, maxRecords));
    }

    /** Each record as "offset state deliveries". */
    List<String> states() {
        return list(0, 100).records().stream().map(each -> each.offset() + " " + each.state() + " " + each.deliveries()).toList();
    }

    KeyWait deliverNow(long offset) {
        return get(shares().deliverNow(caller, name, new PartitionName(name, 0), offset));
    }

    void move(long offset) {
        get(shares().moveToDeadLetters(caller, name, new PartitionName(name, 0), offset));
    }

    void moveTo(String target, long offset) {
        get(shares().moveRecord(caller, name, new PartitionName(name, 0), offset, target));
    }

    void delete(long offset) {
        get(shares().deleteRecord(caller, name, new PartitionName(name, 0), offset));
    }

    QueueStatus status() {
        return get(shares().queueStatus(caller, name));
    }

    /** The audit log's entries about this queue's records, newest first. */
    List<String> audit() {
        return broker.broker().access().trail().search(ANNA, new Query("AlterShareRecord", null, null, Long.MAX_VALUE, 100)).stream()
                .filter(entry -> entry.subject().endsWith(" " + name))
                .map(entry -> (entry.subject() + ", " + entry.after() + ": " + entry.result()).replace(name, "q")).toList();
    }

    String scrape() throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        broker.broker().metrics().scrape(out, "text/plain");
        return out.toString(UTF_8).replace('"' + name + '"', "q");
    }
}
