package org.milena.broker.log.validate;

import org.apache.kafka.common.record.TimestampType;

/** The topic configs that decide whether a batch is valid and how it is stored. An instance is immutable: a changed config is another instance. */
public interface ValidationConfig {

    int maxMessageBytes();

    int maxDecompressedMessageBytes();

    /** Whether the topic is compacted, so that each record needs a key. */
    boolean cleanupCompact();

    String compressionType();

    int gzipLevel();

    int lz4Level();

    int zstdLevel();

    TimestampType timestampType();

    long timestampBeforeMaxMs();

    long timestampAfterMaxMs();
}
