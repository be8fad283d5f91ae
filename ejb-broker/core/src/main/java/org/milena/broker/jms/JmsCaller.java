package org.milena.broker.jms;

import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsResponseData;
import org.milena.broker.authorizer.Authorization;
import org.milena.protocol.jms.DestinationDefaults;

/** The client for which the broker works. What the broker changes in topics is audited in that client's name, but not authorized again. */
public interface JmsCaller {

    Authorization authorization();

    /** Its topic names are valid names of queues. {@link ClientDefaults} checks the rights. */
    DestinationDefaults defaults();

    /** Also charges the client's quota for mutations. */
    CompletableFuture<CreateTopicsResponseData> createTopics(CreateTopicsRequestData request);

    CompletableFuture<IncrementalAlterConfigsResponseData> alterConfigs(IncrementalAlterConfigsRequestData request);
}
