package org.milena.broker.metrics.prometheus;

import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.util.List;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import org.milena.broker.health.TieredStorageAlerts;
import org.milena.broker.remote.DisplacedRecords;
import org.milena.broker.remote.RemoteCounters;
import org.milena.broker.remote.RemoteCounters.Event;
import org.milena.broker.remote.RemoteLogManager;
import org.milena.broker.remote.RemoteLogStatus;
import org.milena.broker.remote.RemoteProblem.Kind;
import org.milena.broker.time.BrokerClock;

/**
 * The BrokerTopicMetrics of Kafka's tiered storage, for the whole broker and by topic, and Milena's downloads and problems. The gauges cover the
 * partitions that this broker leads and whose manifest it has read, so a sum over all brokers counts a partition once.
 */
record TieredStorageMetrics(RemoteLogManager manager, BrokerClock clock) implements MultiCollector {

    private static final String PREFIX = "kafka_server_brokertopicmetrics_remote";

    @Override
    public MetricSnapshots collect() {
        Snapshots out = new Snapshots();
        TieredStorageAlerts alerts = TieredStorageAlerts.of(manager, clock.millis());
        if (manager.isEnabled() || alerts.broker().isPresent()) {
            problems(out, alerts);
        }
        if (manager.isEnabled()) {
            counters(out, manager.totalCounters());
            manager.topicCounters().forEach((topic, counters) -> counters(out, counters, "topic", topic));
            List<RemoteLogStatus> led = manager.statuses().stream().filter(status -> status.isLeader() && status.isKnown()).toList();
            gauges(out, led);
            led.stream().collect(Collectors.groupingBy(status -> status.partition().topic()))
                    .forEach((topic, statuses) -> gauges(out, statuses, "topic", topic));
        }
        return out.build();
    }

    private static void problems(Snapshots out, TieredStorageAlerts alerts) {
        for (Kind kind : Kind.values()) {
            String[] labels = {"kind", TieredStorageAlerts.label(kind)};
            out.gauge("milena_remote_log_broker_problem", "1 while a problem of this kind keeps the whole broker from using the bucket",
                    alerts.broker().filter(problem -> problem.kind() == kind).isPresent() ? 1 : 0, labels);
            out.gauge("milena_remote_log_partition_problems", "Replicas on this broker whose tiered storage has a problem of this kind",
                    alerts.partitionCount(kind), labels);
        }
    }

    private static void counters(Snapshots out, RemoteCounters counters, String... labels) {
        out.counter(PREFIX + "copybytes", "Bytes of record batches that were uploaded", counters.get(Event.COPY_BYTES), labels);
        out.counter(PREFIX + "copyrequests", "Uploads of segments that have begun", counters.get(Event.COPY_REQUESTS), labels);
        out.counter(PREFIX + "copyerrors", "Uploads of segments that have failed", counters.get(Event.COPY_ERRORS), labels);
        out.counter(PREFIX + "fetchbytes", "Bytes of remote records that were read, also from the segment cache", counters.get(Event.FETCH_BYTES),
                labels);
        out.counter(PREFIX + "fetchrequests", "Reads of remote records, also from the segment cache", counters.get(Event.FETCH_REQUESTS), labels);
        out.counter(PREFIX + "fetcherrors", "Downloads that have failed", counters.get(Event.FETCH_ERRORS), labels);
        out.counter(PREFIX + "deleterequests", "Objects whose deletion has begun", counters.get(Event.DELETE_REQUESTS), labels);
        out.counter(PREFIX + "deleteerrors", "Failed deletions, each of one or more objects", counters.get(Event.DELETE_ERRORS), labels);
        out.counter("milena_remote_log_download_bytes", "Bytes of records and indexes that came from the bucket", counters.get(Event.DOWNLOAD_BYTES),
                labels);
    }

    private static void gauges(Snapshots out, List<RemoteLogStatus> led, String... labels) {
        out.gauge(PREFIX + "copylagbytes", "Bytes of the closed segments that are not uploaded yet", sum(led, RemoteLogStatus::lagBytes), labels);
        out.gauge(PREFIX + "copylagsegments", "Closed segments that are not uploaded yet", sum(led, RemoteLogStatus::lagSegments), labels);
        out.gauge(PREFIX + "deletelagsegments", "Expired objects that are not deleted yet, also during milena.remote.delete.delay.ms",
                sum(led, RemoteLogStatus::garbageObjects), labels);
        out.gauge(PREFIX + "logsizebytes", "Bytes of the record batches in remote segments", sum(led, RemoteLogStatus::remoteBytes), labels);
        out.gauge(PREFIX + "logmetadatacount", "Remote segments", sum(led, RemoteLogStatus::remoteSegments), labels);
        out.gauge("milena_remote_log_displaced_bytes", "Bytes of the objects with displaced records, which are kept until an operator discards them",
                sum(led, status -> status.displaced().stream().mapToLong(DisplacedRecords::bytes).sum()), labels);
    }

    private static long sum(List<RemoteLogStatus> statuses, ToLongFunction<RemoteLogStatus> figure) {
        return statuses.stream().mapToLong(figure).sum();
    }
}
