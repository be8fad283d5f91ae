package org.milena.broker.operation;

import org.apache.kafka.common.protocol.types.Field;
import org.apache.kafka.common.protocol.types.Schema;
import org.apache.kafka.common.protocol.types.Struct;
import org.apache.kafka.common.protocol.types.Type;
import org.milena.broker.api.operation.BrokerOperations.CacheUse;

/** The bytes of what a broker tells others of its segment cache: the answer to private request {@value org.milena.broker.cluster.Peers#CACHE_USE}. */
final class CacheMessages {

    private static final Field BROKER = new Field("broker", Type.INT32);
    private static final Field BYTES = new Field("bytes", Type.INT64);
    private static final Field LIMIT = new Field("limit_bytes", Type.INT64);
    private static final Field HIT = new Field("hit_bytes", Type.INT64);
    private static final Field MISSED = new Field("missed_bytes", Type.INT64);
    private static final Field ADOPTED = new Field("adopted_bytes", Type.INT64);

    static final Schema ANSWER = new Schema(BROKER, BYTES, LIMIT, HIT, MISSED, ADOPTED);

    private CacheMessages() {
    }

    static Struct answer(int broker, CacheUse use) {
        return new Struct(ANSWER).set(BROKER.name, broker).set(BYTES.name, use.bytes()).set(LIMIT.name, use.limitBytes())
                .set(HIT.name, use.hitBytes()).set(MISSED.name, use.missedBytes()).set(ADOPTED.name, use.adoptedBytes());
    }

    static int broker(Struct answer) {
        return answer.getInt(BROKER.name);
    }

    static CacheUse use(Struct answer) {
        return new CacheUse(answer.getLong(BYTES.name), answer.getLong(LIMIT.name), answer.getLong(HIT.name), answer.getLong(MISSED.name),
                answer.getLong(ADOPTED.name));
    }
}
