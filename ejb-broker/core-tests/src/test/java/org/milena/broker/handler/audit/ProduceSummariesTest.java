package org.milena.broker.handler.audit;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.junit.jupiter.api.Test;

/** Bulk producing by an operator takes a bounded number of audit entries, and no record is left out of the count. */
class ProduceSummariesTest {

    private final List<String> entries = new ArrayList<>();
    private final AuditLog log = new AuditLog(PreviousState.UNKNOWN, changes -> changes.stream().map(AuditedChange::entry)
            .forEach(entry -> entries.add(String.join(" | ", entry.user(), entry.subject(), entry.after(), entry.result()))));

    @Test
    void recordsBeyondTheFirstOfAPeriodAreCountedByTopicAndResult() {
        for (int i = 0; i < 1_000; i++) {
            record("Produce", "job", "orders", Outcome.DONE);
        }
        record("Produce", "job", "bills", "TOPIC_AUTHORIZATION_FAILED");
        assertThat(entries).hasSize(ProduceSummaries.SINGLE_ENTRIES);

        entries.clear();
        record("Produce", "anna", "orders", Outcome.DONE);
        record("DeleteRecords", "job", "orders", Outcome.DONE);
        log.summarizeProducedRecords();
        record("Produce", "job", "orders", Outcome.DONE);
        log.summarizeProducedRecords();
        assertThat(entries).containsExactly("anna | orders-0 | offset 7 | done", "job | orders-0 | offset 7 | done",
                "job | orders | 980 more records | done", "job | bills | 1 more record | TOPIC_AUTHORIZATION_FAILED",
                "job | orders-0 | offset 7 | done");
    }

    private void record(String operation, String user, String topic, String result) {
        Requester requester = new Requester(new KafkaPrincipal("User", user), InetAddress.getLoopbackAddress(), "rest", null);
        log.record(requester, new AuditedRequest<>(operation, response -> List.of(), error -> List.of()),
                List.of(new Outcome(topic + "-0", RequestedChange.onTopic(topic, "", "offset 7"), result)));
    }
}
