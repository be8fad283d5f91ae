package org.milena.web.deadletters;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.RecordOperations.NewRecord;
import org.milena.broker.api.operation.ShareGroupOperations;
import org.milena.broker.api.operation.TopicOperations.NewTopic;
import org.milena.broker.api.operation.TopicOperations.TopicOverview;
import org.milena.broker.operation.Operations;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.testing.Wait;
import org.milena.web.FacesRequest;
import org.milena.web.PageBeans;
import org.milena.web.page.Await;
import org.milena.web.topics.TopicList;

/** Which dead-letter topics the list of topics omits. */
@ExtendWith(FacesRequest.Extension.class)
class EmptyLetterTopicsTest {

    private static final Caller ADMIN = new Caller("anna", Caller.Origin.CONSOLE, null);

    private static List<String> listed(EmbeddedBroker broker, String query) {
        return new PageBeans(broker.broker(), "/milena/topics" + query).get(TopicList.class).getPage().entries().stream().map(TopicOverview::name)
                .toList();
    }

    @Test
    void anEmptyOneIsListedOnlyOnRequest(@TempDir Path directory) {
        try (EmbeddedBroker broker = EmbeddedBroker.start(directory)) {
            Operations operations = broker.broker().operations();
            for (String topic : List.of("empty.DLT", "orders", "used.DLT")) {
                Await.result(operations.topics().create(ADMIN, new NewTopic(topic, 1, 1, Map.of())));
            }
            for (String group : List.of("empty", "used")) {
                Await.result(operations.shareGroups().alterSettings(ADMIN, group, Map.of(ShareGroupOperations.DEAD_LETTER_TOPIC, group + ".DLT")));
            }
            Await.result(operations.records().send(ADMIN, "used.DLT", new NewRecord(0, Instant.now(), new byte[1], new byte[1], List.of())));

            Wait.untilAsserted("the list", () -> assertThat(listed(broker, "")).containsExactly("orders", "used.DLT"));
            assertThat(listed(broker, "?empty=true")).containsExactly("empty.DLT", "orders", "used.DLT");
            assertThat(listed(broker, "?q=DLT")).containsExactly("empty.DLT", "used.DLT");
        }
    }
}
