package org.milena.broker.operation.jms;

import static java.util.concurrent.CompletableFuture.completedFuture;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.GroupOperations;
import org.milena.broker.api.operation.GroupOperations.PartitionName;
import org.milena.broker.api.operation.RecordOperations;
import org.milena.broker.api.operation.RecordOperations.RecordQuery;
import org.milena.broker.api.operation.ShareGroupOperations;
import org.milena.broker.api.operation.UnfinishedRecord.Listing;

/** The reads with which one page counts small backlogs record by record, within a budget of reads and of time. Thread-safe. */
final class CountingReads {

    /** Counting needs READ, but the caller gets only numbers, for which DESCRIBE is enough. */
    static final Caller SERVER = new Caller("(server)", Caller.Origin.APPLICATION, null);
    static final long TIMEOUT_MS = 3_000;

    private static final int MAX_COUNTED = RecordQuery.MAX_RECORDS;
    private static final int MAX_READS = 100;

    /** The operations that the counters use. */
    record Sources(GroupOperations groups, ShareGroupOperations shares, RecordOperations records) {
    }

    private final Sources sources;
    private final CompletableFuture<Void> deadline;
    private final AtomicInteger reads = new AtomicInteger();

    /** @param deadline completes when the page should no longer wait for a leader or coordinator */
    CountingReads(Sources sources, CompletableFuture<Void> deadline) {
        this.sources = sources;
        this.deadline = deadline;
    }

    Sources sources() {
        return sources;
    }

    /** Whether so many offsets may be counted. If so, a read of each partition is taken from the budget. */
    boolean reserve(long offsets, int partitions) {
        return offsets <= MAX_COUNTED && partitions <= MAX_READS && reads.addAndGet(partitions) <= MAX_READS;
    }

    CompletionStage<Listing> unfinished(String group, PartitionName partition) {
        return sources.shares().unfinishedRecords(SERVER, group, partition, 0, MAX_COUNTED);
    }

    /** The number of committed records; -1 if one read does not cover them. A read stops at an open transaction, which records may follow. */
    CompletionStage<Integer> committed(PartitionName name) {
        RecordOperations records = sources.records();
        return records.offsets(SERVER, name.topic(), name.partition()).thenCompose(offsets -> offsets.first() >= offsets.end()
                ? completedFuture(0)
                : records.read(SERVER, new RecordQuery(name.topic(), name.partition(), offsets.first(), MAX_COUNTED, /* committed */ true))
                        .thenApply(page -> page.next() < offsets.end() ? -1 : page.records().size()));
    }

    /** Completes with the fallback if the stage fails or misses the deadline. */
    <T> CompletableFuture<T> orElse(CompletionStage<T> stage, T fallback) {
        return stage.toCompletableFuture().exceptionally(unavailable -> fallback).applyToEither(deadline.thenApply(over -> fallback), first -> first);
    }
}
