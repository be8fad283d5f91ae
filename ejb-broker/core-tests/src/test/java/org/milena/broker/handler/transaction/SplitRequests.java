package org.milena.broker.handler.transaction;

import org.apache.kafka.common.protocol.Errors;
import org.milena.protocol.message.ReportSplitTransactionRequestData;
import org.milena.protocol.message.ReportSplitTransactionResponseData;

/** A sample of ReportSplitTransaction, for the tests that cover every API. */
public final class SplitRequests {

    private SplitRequests() {
    }

    public static ReportSplitTransactionRequestData request(String resourceManager) {
        return new ReportSplitTransactionRequestData()
                .setResourceManager(resourceManager)
                .setRepeated(false)
                .setXid("1:0a:0b")
                .setCommitted(true)
                .setSource("a sender")
                .setRecords("")
                .setCause("")
                .setTimeMs(0L);
    }

    public static Errors error(ReportSplitTransactionResponseData response) {
        return Errors.forCode(response.errorCode());
    }
}
