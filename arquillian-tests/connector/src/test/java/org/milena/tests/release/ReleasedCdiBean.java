package org.milena.tests.release;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.milena.cdi.DeclareTopic;
import org.milena.cdi.OnRecord;
import org.milena.cdi.OutgoingRecord;
import org.milena.cdi.ReceivedRecord;
import org.milena.cdi.RecordPosition;
import org.milena.cdi.Sender;
import org.milena.cdi.Topic;

/** Senders and listeners as they were written for release 0.4. Each listener reports what it has received to one topic. */
@ApplicationScoped
@DeclareTopic(name = "cdi04-parcels", partitions = 2, configs = "retention.ms=-1")
@DeclareTopic(name = "cdi04-jobs", partitions = 1)
public class ReleasedCdiBean {

    @Inject
    @Topic("cdi04-parcels")
    private Sender<Parcel> parcels;
    @Inject
    @Topic("cdi04-jobs")
    private Sender<String> jobs;
    @Inject
    @Topic(value = "overridden-by-the-config", name = "reports")
    private Sender<String> reports;

    /** A value in JSON. */
    public record Parcel(String id, int grams, Instant packed) {
    }

    @Transactional
    public RecordPosition ship(String id, boolean rollBack) {
        Instant time = Instant.parse("2026-01-01T00:00:00Z");
        RecordPosition position = parcels.sendRecord(OutgoingRecord.of(id, new Parcel(id, 250, time)).withPartition(1).withTimestamp(time)
                .withHeader("source", "servlet"));
        jobs.sendDelayed(id, id, Duration.ofMillis(1));
        if (rollBack) {
            throw new IllegalStateException("Rolled back");
        }
        return position;
    }

    public void sendTooLarge() {
        jobs.send("x".repeat(2_000_000));
    }

    @OnRecord(topic = "cdi04-parcels", group = "cdi04-single", name = "single", paused = true, deadLetterOn = IllegalArgumentException.class)
    void single(ReceivedRecord<String, Parcel> record) {
        reports.send("single " + record.topic() + " " + record.partition() + " " + record.timestamp() + " " + record.key() + " " + record.value()
                + " " + record.header("source") + " " + record.deliveryCount());
        if (record.key().equals("bad")) {
            throw new IllegalArgumentException("A bad parcel");
        }
    }

    @OnRecord(topic = "cdi04-parcels", group = "cdi04-batch")
    void batch(List<Parcel> batch) {
        reports.sendAll(batch.stream().map(parcel -> OutgoingRecord.of(null, "batch " + parcel.id())).toList());
    }

    @OnRecord(topic = "cdi04-jobs", group = "cdi04-queue", queue = true, delayedDelivery = true, orderByKey = true)
    void queue(ReceivedRecord<String, String> record) {
        reports.send("queue " + record.value() + (record.deliveryTime() == null ? "" : " delayed"));
    }
}
