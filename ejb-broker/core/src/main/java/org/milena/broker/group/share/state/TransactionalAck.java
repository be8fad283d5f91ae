package org.milena.broker.group.share.state;

import java.util.List;

/**
 * Records that a producer accepts within its transaction.
 *
 * @param topic  the name of the topic, by which a prepare request lists the acknowledgement
 * @param ranges {@linkplain StateRange#available available} ranges with the current delivery counts, which apply if the transaction aborts
 */
public record TransactionalAck(String transactionalId, long producerId, short producerEpoch, String topic, List<StateRange> ranges) {

    public TransactionalAck {
        ranges = List.copyOf(ranges);
    }
}
