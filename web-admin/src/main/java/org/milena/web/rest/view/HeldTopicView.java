package org.milena.web.rest.view;

import org.milena.web.topics.BulkJob;

/**
 * The preview or the result of a topic's release.
 *
 * @param detail what the release deletes, or why the topic is skipped or has failed
 */
public record HeldTopicView(String topic, BulkJob.Status status, String detail) {

    public static Listed<HeldTopicView> allOf(BulkJob job) {
        return Listed.unpaged(job.items().stream().map(item -> new HeldTopicView(item.topic(), item.status(), item.detail())).toList());
    }
}
