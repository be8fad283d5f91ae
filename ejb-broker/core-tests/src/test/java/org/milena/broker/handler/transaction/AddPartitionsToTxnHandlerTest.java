package org.milena.broker.handler.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTopic;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTopicCollection;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTransaction;
import org.apache.kafka.common.message.AddPartitionsToTxnResponseData;
import org.apache.kafka.common.message.AddPartitionsToTxnResponseData.AddPartitionsToTxnTopicResultCollection;
import org.junit.jupiter.api.Test;
import org.milena.broker.handler.RequestContext;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.testing.TestAuthorizers;

class AddPartitionsToTxnHandlerTest {

    private static final MetadataImage NO_TOPICS = new MetadataImage(1, "cluster", 1, List.of(), Map.of(), Map.of(), Map.of(), Map.of());

    private static AddPartitionsToTxnResponseData call(int version, AddPartitionsToTxnRequestData request) {
        List<AddPartitionsToTxnResponseData> responses = new ArrayList<>();
        RequestContext context = (RequestContext) Proxy.newProxyInstance(RequestContext.class.getClassLoader(), new Class<?>[] {RequestContext.class},
                (proxy, method, args) -> {
                    if (method.getName().equals("apiVersion")) {
                        return (short) version;
                    }
                    if (method.getName().equals("member")) {
                        return -1;
                    }
                    if (method.getName().equals("authorization")) {
                        return TestAuthorizers.UNRESTRICTED;
                    }
                    assertThat(method.getName()).isEqualTo("reply");
                    responses.add((AddPartitionsToTxnResponseData) args[0]);
                    return null;
                });
        new AddPartitionsToTxnHandler(null, () -> NO_TOPICS).handle(context, request);
        return responses.get(0);
    }

    private static AddPartitionsToTxnTopicCollection topics() {
        AddPartitionsToTxnTopicCollection topics = new AddPartitionsToTxnTopicCollection();
        for (String name : List.of("z", "a", "m", "b")) {
            topics.add(new AddPartitionsToTxnTopic().setName(name).setPartitions(List.of(7, 0, 3)));
        }
        return topics;
    }

    private static List<String> order(AddPartitionsToTxnTopicResultCollection results) {
        List<String> order = new ArrayList<>();
        results.forEach(topic -> topic.resultsByPartition().forEach(partition -> order.add(topic.name() + partition.partitionIndex())));
        return order;
    }

    /** KafkaJS matches the results to its request by position. */
    @Test
    void theResponseKeepsTheOrderOfTheRequest() {
        String[] requested = {"z7", "z0", "z3", "a7", "a0", "a3", "m7", "m0", "m3", "b7", "b0", "b3"};
        assertThat(order(call(3, new AddPartitionsToTxnRequestData().setV3AndBelowTransactionalId("id").setV3AndBelowTopics(topics()))
                .resultsByTopicV3AndBelow())).containsExactly(requested);
        AddPartitionsToTxnRequestData batched = new AddPartitionsToTxnRequestData();
        batched.transactions().add(new AddPartitionsToTxnTransaction().setTransactionalId("id").setTopics(topics()));
        assertThat(order(call(5, batched).resultsByTransaction().find("id").topicResults())).containsExactly(requested);
    }
}
