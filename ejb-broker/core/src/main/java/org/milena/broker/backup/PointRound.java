package org.milena.broker.backup;

import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.errors.TimeoutException;
import org.milena.broker.backup.format.BackupException;
import org.milena.broker.backup.format.Catalog;
import org.milena.broker.backup.format.ChainId;
import org.milena.broker.backup.format.Copy;
import org.milena.broker.backup.format.Decoder;
import org.milena.broker.backup.format.Encoder;
import org.milena.broker.backup.format.PartitionId;
import org.milena.broker.backup.format.Run;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.metadata.MetadataImage.TopicImage;
import org.milena.broker.metadata.Restore;
import org.milena.broker.metadata.TopicRestore;
import org.milena.broker.time.Timer;
import org.milena.common.retry.Backoff;

/**
 * One round of the controller: a hold of all high watermarks, and the uploads that follow from it for one or two chains.
 *
 * <p>The point's instant lies between the last response to the hold and the first release. The cut is therefore valid only if no hold has expired,
 * and only for a partition whose leader the database still shows afterwards. A broker that does not respond makes the point partial. Used on the
 * backup's scheduler.
 */
final class PointRound {

    /**
     * What the leaders have uploaded for a chain.
     *
     * @param problem why the point is partial; empty if it is complete
     */
    record Result(long timeMs, long outcomesMs, int maxEpoch, Catalog catalog, Map<PartitionId, Copy> copies, List<Run> runs,
                  Map<Restore.Branch, Boolean> outcomes, String problem, boolean isBehind, boolean isSettled) {
    }

    private static final SecureRandom RANDOM = new SecureRandom();
    private static final long RESPONSE_TIMEOUT_MS = 5_000;
    private static final Backoff POLLS = new Backoff(10, 200);
    private static final long UPLOAD_TIMEOUT_MS = TimeUnit.MINUTES.toMillis(30);

    private final long id = RANDOM.nextLong();
    private final BackupEnvironment environment;
    private final BackupMetadata metadata;
    private final BackupRequests requests;
    /** The leaders that take part. */
    private final Set<Integer> brokers = new TreeSet<>();
    private final List<String> absences = new ArrayList<>();
    private long timeMs;
    private MetadataImage during;
    private CompletableFuture<Catalog> catalog;
    private CompletableFuture<MetadataImage> after;

    PointRound(BackupEnvironment environment, BackupMetadata metadata, BackupRequests requests) {
        this.environment = environment;
        this.metadata = metadata;
        this.requests = requests;
    }

    /** Completes when all holds have been released. Fails if the cut is not that of one instant; nothing has been uploaded then. */
    CompletableFuture<Void> cut(List<ChainWriter> chains, List<ChainId> continued, long holdLimitMs) {
        Map<Integer, List<PartitionId>> led = new TreeMap<>();
        for (TopicImage topic : TopicRestore.otherTopics(metadata.image())) {
            topic.partitions().stream().filter(partition -> partition.leader() >= 0).forEach(partition ->
                    led.computeIfAbsent(partition.leader(), leader -> new ArrayList<>()).add(new PartitionId(topic.id(), partition.index())));
        }
        return BackupEnvironment.all(led.entrySet().stream().map(each -> prepare(each.getKey(), each.getValue(), chains, continued)).toList())
                .thenCompose(prepared -> hold(holdLimitMs));
    }

    private CompletableFuture<Void> prepare(int broker, List<PartitionId> partitions, List<ChainWriter> chains, List<ChainId> continued) {
        Encoder plans = new Encoder();
        plans.list(chains, chain -> chain.plan(partitions).write(plans)).list(continued, chain -> plans.text(chain.toString()));
        return send(broker, Step.PREPARE, plans).handle((response, error) -> {
            recordPrepared(broker, error);
            return null;
        });
    }

    /** @param error null if the broker is prepared */
    private void recordPrepared(int broker, Throwable error) {
        if (error == null) {
            brokers.add(broker);
        } else {
            absences.add(about(broker, BackupEnvironment.describe(error)));
        }
    }

    private static String about(int broker, String problem) {
        return "Broker " + broker + ": " + problem;
    }

    private CompletableFuture<Void> hold(long limitMs) {
        List<CompletableFuture<Decoder>> holds = brokers.stream().map(broker -> send(broker, Step.HOLD, new Encoder().number(limitMs))).toList();
        return BackupEnvironment.all(holds).handle((held, error) -> error == null).thenCompose(isHeld -> {
            timeMs = environment.clock().stampMillis();
            during = metadata.image();
            List<CompletableFuture<Boolean>> releases = brokers.stream()
                    .map(broker -> send(broker, Step.RELEASE, new Encoder()).handle((response, error) -> error == null && response.flag())).toList();
            return BackupEnvironment.all(releases).thenRun(() -> {
                if (!isHeld || !releases.stream().allMatch(CompletableFuture::join)) {
                    throw new BackupException("Not all brokers held their high watermarks within the same " + limitMs + " ms");
                }
                after = metadata.write(status -> status.withHeldMs(timeMs));
                catalog = CompletableFuture.supplyAsync(() -> metadata.catalog(during), environment.blocking());
            });
        });
    }

    /** The instant of the cut. */
    long timeMs() {
        return timeMs;
    }

    /** Completes on the scheduler. */
    private CompletableFuture<Decoder> send(int broker, Step step, Encoder argument) {
        CompletableFuture<Decoder> response = requests.send(broker, id, step, argument);
        Timer.Task timeout = environment.scheduler().schedule(RESPONSE_TIMEOUT_MS,
                () -> response.completeExceptionally(new TimeoutException("It does not respond")));
        return response.whenCompleteAsync((result, error) -> timeout.cancel(), environment.scheduler());
    }

    /** Fails if the metadata database does not confirm the round. Nothing is uploaded then, or each retry in an outage would leave its packs. */
    CompletableFuture<Result> upload(ChainWriter chain) {
        return after.thenComposeAsync(confirmed -> collect(chain), environment.scheduler());
    }

    private CompletableFuture<Result> collect(ChainWriter chain) {
        long deadlineMs = environment.clock().monotonicMillis() + UPLOAD_TIMEOUT_MS;
        Map<Integer, CompletableFuture<Upload>> uploads = new TreeMap<>();
        brokers.forEach(broker -> uploads.put(broker,
                poll(broker, chain.id(), deadlineMs).exceptionally(error -> Upload.failed(BackupEnvironment.describe(error)))));
        return CompletableFuture.allOf(BackupEnvironment.all(uploads.values()), catalog)
                .thenApplyAsync(done -> combine(chain, uploads), environment.scheduler());
    }

    private CompletableFuture<Upload> poll(int broker, ChainId chain, long deadlineMs) {
        CompletableFuture<Upload> result = new CompletableFuture<>();
        poll(broker, chain, 0, deadlineMs, result);
        return result;
    }

    private void poll(int broker, ChainId chain, int polls, long deadlineMs, CompletableFuture<Upload> result) {
        send(broker, Step.UPLOAD, new Encoder().text(chain.toString())).thenApply(in -> in.nullable(() -> Upload.read(in)))
                .whenComplete((upload, error) -> {
                    if (error != null) {
                        result.completeExceptionally(error);
                    } else if (upload != null) {
                        result.complete(upload);
                    } else if (environment.clock().monotonicMillis() >= deadlineMs) {
                        result.completeExceptionally(new TimeoutException("Its upload does not end"));
                    } else {
                        environment.scheduler().schedule(POLLS.delayMs(polls), () -> poll(broker, chain, polls + 1, deadlineMs, result));
                    }
                });
    }

    private Result combine(ChainWriter chain, Map<Integer, CompletableFuture<Upload>> byBroker) {
        List<String> problems = new ArrayList<>(absences);
        Map<PartitionId, Copy> reported = new HashMap<>();
        Map<Restore.Branch, Boolean> outcomes = new HashMap<>();
        List<Upload> uploads = byBroker.values().stream().map(CompletableFuture::join).toList();
        byBroker.forEach((broker, done) -> {
            Upload upload = done.join();
            reported.putAll(upload.copies());
            outcomes.putAll(upload.outcomes());
            if (upload.isBehind() || !upload.problem().isEmpty()) {
                problems.add(about(broker, upload.problem().isEmpty() ? "It is still uploading older records" : upload.problem()));
            }
        });
        Map<PartitionId, Integer> epochs = leaderEpochs(after.join());
        Map<PartitionId, Copy> copies = new LinkedHashMap<>();
        for (PartitionId partition : catalog.join().partitions()) {
            Copy copy = reported.getOrDefault(partition, chain.copy(partition).incomplete());
            copies.put(partition, Objects.equals(epochs.get(partition), copy.leaderEpoch()) ? copy : copy.incomplete());
        }
        List<Run> runs = uploads.stream().flatMap(upload -> upload.runs().stream()).filter(run -> copies.containsKey(run.partition())).toList();
        long outcomesMs = uploads.stream().mapToLong(Upload::outcomesMs).reduce(timeMs, Math::max);
        return new Result(timeMs, outcomesMs, epochs.values().stream().reduce(0, Math::max), catalog.join(), copies, runs, outcomes,
                problem(copies, epochs.keySet(), problems), uploads.stream().anyMatch(Upload::isBehind),
                uploads.stream().allMatch(Upload::isSettled));
    }

    private static Map<PartitionId, Integer> leaderEpochs(MetadataImage image) {
        Map<PartitionId, Integer> epochs = new HashMap<>();
        TopicRestore.otherTopics(image).forEach(topic ->
                topic.partitions().forEach(partition -> epochs.put(new PartitionId(topic.id(), partition.index()), partition.leaderEpoch())));
        return epochs;
    }

    /** A partition that only the later image has may have had records at the instant. */
    private String problem(Map<PartitionId, Copy> copies, Set<PartitionId> later, List<String> causes) {
        List<PartitionId> incomplete = copies.keySet().stream().filter(partition -> !copies.get(partition).isComplete()).toList();
        if (incomplete.isEmpty()) {
            return copies.keySet().containsAll(later) ? "" : "A partition was created during the round";
        }
        PartitionId first = incomplete.get(0);
        return "The last point lacks records of " + incomplete.size() + " partition(s), such as " + during.topic(first.topicId()).name() + "-"
                + first.index() + ". " + (causes.isEmpty() ? "They have no leader, or it has just changed" : causes.get(0));
    }
}
