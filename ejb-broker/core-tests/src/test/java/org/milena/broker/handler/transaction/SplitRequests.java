package org.milena.broker.handler.transaction;

import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.types.Struct;
import org.milena.protocol.PrivateApiKey;
import org.milena.protocol.StructMessage;
import org.milena.protocol.schema.SplitTransactionSchemas;

/** A sample of ReportSplitTransaction, for the tests that cover every API. */
public final class SplitRequests {

    private SplitRequests() {
    }

    public static StructMessage request(String resourceManager) {
        return new StructMessage(PrivateApiKey.REPORT_SPLIT_TRANSACTION, new Struct(SplitTransactionSchemas.REQUEST)
                .set(SplitTransactionSchemas.RESOURCE_MANAGER.name, resourceManager)
                .set(SplitTransactionSchemas.REPEATED.name, false)
                .set(SplitTransactionSchemas.XID.name, "1:0a:0b")
                .set(SplitTransactionSchemas.COMMITTED.name, true)
                .set(SplitTransactionSchemas.SOURCE.name, "a sender")
                .set(SplitTransactionSchemas.RECORDS.name, "")
                .set(SplitTransactionSchemas.CAUSE.name, "")
                .set(SplitTransactionSchemas.TIME.name, 0L));
    }

    public static Errors error(StructMessage response) {
        return Errors.forCode(response.struct().getShort(SplitTransactionSchemas.ERROR.name));
    }
}
