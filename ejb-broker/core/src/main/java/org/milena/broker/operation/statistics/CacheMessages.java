package org.milena.broker.operation.statistics;

import org.milena.broker.api.operation.BrokerOperations.CacheUse;
import org.milena.protocol.message.CacheStatisticsResponseData;

/**
 * Reads and writes the response to CacheStatistics, one of Milena's own inter-broker APIs. It reports the use of a broker's segment cache, which
 * keeps log data in memory. {@link CacheUse} explains the fields.
 */
public final class CacheMessages {

    private CacheMessages() {
    }

    public static CacheStatisticsResponseData response(int broker, CacheUse use) {
        return new CacheStatisticsResponseData().setBroker(broker).setBytes(use.bytes()).setLimitBytes(use.limitBytes())
                .setHitBytes(use.hitBytes()).setMissedBytes(use.missedBytes()).setAdoptedBytes(use.adoptedBytes());
    }

    static CacheUse cacheUse(CacheStatisticsResponseData response) {
        return new CacheUse(response.bytes(), response.limitBytes(), response.hitBytes(), response.missedBytes(), response.adoptedBytes());
    }
}
