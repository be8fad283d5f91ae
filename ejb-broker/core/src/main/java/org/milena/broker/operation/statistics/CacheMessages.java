package org.milena.broker.operation.statistics;

import static org.milena.protocol.schema.CacheSchemas.ADOPTED;
import static org.milena.protocol.schema.CacheSchemas.BROKER;
import static org.milena.protocol.schema.CacheSchemas.BYTES;
import static org.milena.protocol.schema.CacheSchemas.HIT;
import static org.milena.protocol.schema.CacheSchemas.LIMIT;
import static org.milena.protocol.schema.CacheSchemas.MISSED;
import static org.milena.protocol.schema.CacheSchemas.STATISTICS_RESPONSE;

import org.apache.kafka.common.protocol.types.Struct;
import org.milena.broker.api.operation.BrokerOperations.CacheUse;

/**
 * Reads and writes the response to CacheStatistics, one of Milena's own inter-broker APIs. It reports the use of a broker's segment cache, which
 * keeps log data in memory. {@link CacheUse} explains the fields.
 */
public final class CacheMessages {

    private CacheMessages() {
    }

    public static Struct response(int broker, CacheUse use) {
        return new Struct(STATISTICS_RESPONSE).set(BROKER.name, broker).set(BYTES.name, use.bytes()).set(LIMIT.name, use.limitBytes())
                .set(HIT.name, use.hitBytes()).set(MISSED.name, use.missedBytes()).set(ADOPTED.name, use.adoptedBytes());
    }

    static int brokerId(Struct response) {
        return response.getInt(BROKER.name);
    }

    static CacheUse cacheUse(Struct response) {
        return new CacheUse(response.getLong(BYTES.name), response.getLong(LIMIT.name), response.getLong(HIT.name), response.getLong(MISSED.name),
                response.getLong(ADOPTED.name));
    }
}
