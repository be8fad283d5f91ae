package org.milena.web.rest;

import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.UriInfo;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import org.milena.broker.api.operation.RecordOperations.RecordQuery;
import org.milena.records.ForwardScan;
import org.milena.records.Message;
import org.milena.records.NewestRecords;
import org.milena.records.Position;
import org.milena.records.TopicReader;
import org.milena.web.rest.json.InvalidFieldException;

/**
 * The query parameters that select which records of a topic to fetch. {@code offset}, {@code time} and {@code positions} (an offset for each
 * partition; see {@link Positions}) start a forward read of at most {@code limit} records. {@code last} instead fetches that many of the newest
 * records, and {@code before}, in the format of {@code positions}, continues such a fetch with older records.
 */
public class RecordSelection {

    private static final String BEFORE = "before";
    private static final int DEFAULT_LIMIT = 100;
    /**
     * A request for a whole topic covers at most this many partitions. The limit exists because the URL of a fetch's next page holds an offset for
     * every partition, and because a deletion sends one request per partition, all at the same time.
     */
    private static final int MAX_PARTITIONS = 100;

    @QueryParam("partition")
    private String partition;

    @QueryParam("offset")
    private String offset;

    @QueryParam("time")
    private String time;

    @QueryParam("last")
    private String last;

    @QueryParam(Positions.PARAMETER)
    private String positions;

    @QueryParam(BEFORE)
    private String before;

    @QueryParam("limit")
    private String limit;

    @Context
    private UriInfo uriInfo;

    /** The fetched records and the paging state; see {@link org.milena.web.rest.view.RecordPageView}. */
    record Records(List<Message> items, boolean end, Optional<String> next, Optional<String> previous, boolean truncated) {
    }

    /** Parses the {@code partition} parameter; returns null if it is absent. */
    static Integer parsePartition(String text) {
        return text == null ? null : (Integer) Parameters.number("partition", text, 0, 0, Integer.MAX_VALUE);
    }

    /**
     * Returns the partitions that a request covers. Fails with status 400 if there are more than {@value #MAX_PARTITIONS}.
     *
     * @param selected a single partition, or null for all partitions of the topic
     */
    static CompletionStage<List<Integer>> selectedPartitions(TopicReader reader, Integer selected) {
        return selected != null ? CompletableFuture.completedStage(List.of(selected)) : reader.partitions().thenApply(all -> {
            if (all.size() > MAX_PARTITIONS) {
                throw new ProblemException(Problem.of(400, "partition is required: topic " + reader.topic() + " has " + all.size()
                        + " partitions, and a request can cover at most " + MAX_PARTITIONS).withField("partition"));
            }
            return all;
        });
    }

    /** Fetches the selected records. Throws {@link InvalidFieldException} if a parameter is invalid or conflicts with another one. */
    CompletionStage<Records> read(TopicReader reader, Executor executor) {
        if (Stream.of(offset, time, last, positions).filter(Objects::nonNull).count() > 1) {
            throw new InvalidFieldException("offset", "cannot be combined with time, last or positions: specify only one of them");
        } else if (last != null && limit != null) {
            throw new InvalidFieldException("limit", "cannot be combined with last, which sets the number of records");
        } else if (positions != null && partition != null) {
            throw new InvalidFieldException("partition", "cannot be combined with positions, which names the partitions");
        }
        if (before != null && (last == null || partition != null)) {
            throw new InvalidFieldException(BEFORE, "requires last and cannot be combined with partition");
        }
        int maxRecords = Parameters.number("limit", limit, DEFAULT_LIMIT, 1, RecordQuery.MAX_RECORDS);
        if (last != null) {
            return readNewest(reader, new NewestRecords(reader, executor, Parameters.number("last", last, 0, 1, RecordQuery.MAX_RECORDS)));
        }
        // The URL of the next page up to "positions=". The offsets are appended once the read has finished.
        String urlPrefix = Links.withParameter(uriInfo, Positions.PARAMETER, "", "partition", "offset", "time");
        return startPositions(reader).thenCompose(from -> new ForwardScan(reader, executor, from, maxRecords).read())
                .thenApply(scan -> new Records(scan.found(), scan.isAtEnd(), Optional.of(urlPrefix + Positions.format(scan.positions())),
                        Optional.empty(), false));
    }

    private CompletionStage<Records> readNewest(TopicReader reader, NewestRecords newest) {
        String urlPrefix = Links.withParameter(uriInfo, BEFORE, "", "partition");
        return (before == null ? selectedPartitions(reader, parsePartition(partition)).thenCompose(newest::of)
                : newest.before(Positions.parse(BEFORE, before)))
                .thenApply(page -> new Records(page.records(), true, Optional.empty(),
                        Links.onlyIf(!page.older().isEmpty(), urlPrefix + Positions.format(page.older())), page.truncated()));
    }

    private CompletionStage<List<Position>> startPositions(TopicReader reader) {
        Integer selected = parsePartition(partition);
        if (positions != null) {
            return CompletableFuture.completedStage(Positions.parse(Positions.PARAMETER, positions));
        } else if (offset != null) {
            if (selected == null) {
                throw new InvalidFieldException("partition", "is required with offset");
            }
            return CompletableFuture.completedStage(
                    List.of(new Position(selected, Parameters.number("offset", offset, 0, 0, Long.MAX_VALUE), false)));
        }
        Instant from = Parameters.parseTimestamp("time", time);
        return selectedPartitions(reader, selected).thenCompose(all -> Stages.all(all, each -> reader.startPosition(each, from)));
    }
}
