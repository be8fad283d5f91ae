package org.milena.cdi;

import java.io.Serializable;
import java.time.Instant;

/**
 * Where a sent record is. Consumers see it there once its transaction has committed.
 *
 * @param offset -1 if the broker recognized a retry, but no longer knew the offset of the first attempt
 */
public record RecordPosition(String topic, int partition, long offset, Instant timestamp) implements Serializable {
}
