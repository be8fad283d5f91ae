package org.milena.broker.operation.record;

import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.protocol.Errors;
import org.milena.broker.metadata.MetadataImage.TopicImage;
import org.milena.broker.operation.routing.Failures;
import org.milena.broker.operation.routing.RequestRouter;

/** How long the record operations wait for remote storage, and how they explain its errors. Fetch and ListOffsets responses have no message. */
record TieredReads(RequestRouter router) {

    /** Longer than a leader lets a download take before it reports an error, and shorter than the timeout of requests between brokers. */
    static final int TIMEOUT_MS = 15_000;

    boolean isTiered(String topic) {
        TopicImage image = router.image().topic(topic);
        return image != null && Boolean.parseBoolean(image.configs().getOrDefault(TopicConfig.REMOTE_LOG_STORAGE_ENABLE_CONFIG, "").trim());
    }

    /** Throws the exception for a partition's error code, unless that is NONE. */
    void check(String topic, short code) {
        Failures.check(code, code == Errors.NONE.code() || !isTiered(topic) ? null : switch (Errors.forCode(code)) {
            case KAFKA_STORAGE_ERROR -> "The leader cannot read remote storage or its own disk. Its log and the alerts name the cause";
            case REQUEST_TIMED_OUT -> "The records were not downloaded from remote storage in time. Try again";
            default -> null;
        });
    }
}
