package org.milena.web.rest.view;

import java.time.Instant;
import java.util.Optional;
import org.milena.broker.api.TopicRestores.Job;

/** The restore of a topic that is running or has failed; see {@link Job}. */
public record TopicRestoreView(String name, String topic, String point, Instant time, long restoredRecords, long records, boolean failed,
                               Optional<String> problem) {

    public static TopicRestoreView of(Job job) {
        return new TopicRestoreView(job.name(), job.source(), job.point(), job.pointTime(), job.restored(), job.records(), job.failed(),
                Optional.of(job.problem()).filter(text -> !text.isEmpty()));
    }
}
