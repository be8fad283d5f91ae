package org.milena.web.overview;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.milena.broker.api.cluster.BrokerProblem;
import org.milena.broker.api.cluster.BrokerProblem.Kind;
import org.milena.broker.api.operation.ByBroker;
import org.milena.web.cluster.BrokerNames;
import org.milena.web.overview.Attention.Point;
import org.milena.web.page.CurrentUrl;
import org.milena.web.page.Format;
import org.milena.web.page.Texts;

/**
 * Describes the problems that the brokers report, in one list for each kind. What several brokers report about one topic or group is one entry.
 *
 * @param localBroker the id of the broker that serves the page; only it has a Health page here
 */
record BrokerPoints(int localBroker) {

    /** {@link TieredStoragePoints} and {@link GroupPoints} describe these, together with figures from other sources. */
    private static final Set<Kind> DESCRIBED_ELSEWHERE = Set.of(Kind.UNTIERED_HISTORY, Kind.NO_COMMITTED_OFFSET);

    private record Report(int broker, BrokerProblem problem) {

        /** Reports with the same key are one entry. */
        List<?> key() {
            return switch (problem.kind()) {
                case METADATA_DATABASE_UNAVAILABLE, NO_SYNCHRONOUS_STANDBY -> List.of();
                case UNKNOWN_TOPIC_CONFIGS, REMOTE_RECORDS_MISSING, INTERNAL_SINGLE_REPLICA, UPLOADS_STALLED, REQUESTS_FAILING ->
                        List.of(problem.topic());
                case PARTITIONS_UNWRITABLE -> List.of(problem.topic(), problem.subject(), problem.detail());
                case INVALID_DELIVERY_TIME, WAITING_LIMIT, SELECTOR_FAILING, DEAD_LETTERS_BLOCKED -> List.of(problem.group());
                default -> List.of(broker, problem.group(), problem.topic(), problem.subject());
            };
        }
    }

    List<ProblemList> of(ByBroker<List<BrokerProblem>> problems) {
        return problems.rows((broker, reported) -> reported.stream().map(problem -> new Report(broker, problem))).stream()
                .filter(report -> !DESCRIBED_ELSEWHERE.contains(report.problem().kind()))
                .sorted(Comparator.comparing(report -> report.problem().topic().startsWith("_"))) // Users' topics come first.
                .collect(Collectors.groupingBy(report -> report.problem().kind(), TreeMap::new,
                        Collectors.groupingBy(Report::key, LinkedHashMap::new, Collectors.toList())))
                .entrySet().stream().map(kind -> ProblemList.of(id(kind.getKey()), kind.getValue().values().stream().map(this::entry))).toList();
    }

    static String id(Kind kind) {
        return kind.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    private Point entry(List<Report> reports) {
        BrokerProblem first = reports.get(0).problem();
        Kind kind = first.kind();
        List<Integer> ids = reports.stream().map(Report::broker).toList();
        String brokers = BrokerNames.of(ids);
        String subjects = ProblemList.abbreviate(reports.stream().map(report -> report.problem().subject()).distinct().sorted().toList());
        // After a leader change, both leaders report a partition for a while.
        String amount = Format.count(reports.stream().collect(Collectors.toMap(
                report -> kind == Kind.INVALID_DELIVERY_TIME ? report.problem().subject() : report, report -> report.problem().amount(), Math::max))
                .values().stream().mapToLong(Long::longValue).sum());
        String health = ids.contains(localBroker) ? Pages.health() : Pages.brokers();
        String largestTopics = CurrentUrl.of("topics", "sort", "-size");
        String topic = Pages.topic(first.topic());
        String group = Pages.group(first.group());
        return switch (kind) {
            case CHECK_FAILED -> new Point(text(kind, brokers, subjects, first.detail()).strip(), health, true);
            case METADATA_DATABASE_UNAVAILABLE -> new Point(text(kind, brokers, first.detail()), health, true);
            case NO_SYNCHRONOUS_STANDBY -> new Point(text(kind), health, false);
            case PARTITIONS_UNWRITABLE -> new Point(text(kind, subjects, first.detail()), topic, true);
            case UNCLEAN_ELECTIONS -> new Point(text(kind, brokers, amount), Pages.brokers(), false);
            case LOG_DIRECTORY_OFFLINE -> new Point(text(kind, brokers, subjects, first.detail()), Pages.brokers(), true);
            case LOG_DAMAGED -> new Point(text(kind, brokers, subjects, first.detail().isEmpty() ? "?" : first.detail()), topic, true);
            case SCRUB_OVERDUE -> new Point(text(kind, brokers, subjects, Format.duration(first.amount())), health, false);
            case CLOCK_DIFFERS -> new Point(text(kind, brokers, Format.duration(first.amount())), health, false);
            case DISK_FULL, DISK_LOW -> new Point(text(kind, brokers, subjects, Format.bytes(first.amount())) + DiskAdvice.thresholds(first.limit()),
                    largestTopics, kind == Kind.DISK_FULL);
            case DISK_FILLING -> new Point(text(kind, brokers, subjects, Format.duration(first.amount())), largestTopics, false);
            case FILE_DESCRIPTORS_LOW, CONNECTIONS_REFUSED, GARBAGE_COLLECTION ->
                    new Point(text(kind, brokers, amount, Format.count(first.limit())), health, kind == Kind.CONNECTIONS_REFUSED);
            case UNKNOWN_TOPIC_CONFIGS -> new Point(Texts.of("Health", "topics.held", first.topic()) + " " + Texts.of("Health", "topics.held.remedy"),
                    CurrentUrl.of("topic-settings", "name", first.topic()), false);
            case REMOTE_RECORDS_MISSING -> new Point(Texts.of("Health", "topics.remote", first.topic()), topic, false);
            case INTERNAL_SINGLE_REPLICA -> new Point(Texts.of("Health", "topics.internal", first.topic()), topic, false);
            case UPLOADS_STALLED -> new Point(text(kind, brokers, first.topic(), amount), topic + "#tiered", false);
            case REQUESTS_FAILING -> new Point(text(kind, brokers, first.topic(), amount), topic, false);
            case HANGING_TRANSACTION -> new Point(text(kind, subjects), CurrentUrl.ofPath("transactions"), true);
            case LISTENER_BLOCKED -> new Point(Texts.of("Overview", "problem.listener." + first.detail(), first.group(), subjects), group, true);
            case INVALID_DELIVERY_TIME -> new Point(text(kind, first.group(), subjects, amount), group, false);
            case WAITING_LIMIT -> new Point(text(kind, first.group(), subjects, Format.count(first.limit())), group, false);
            case SELECTOR_FAILING, DEAD_LETTERS_BLOCKED -> new Point(text(kind, first.group(), subjects), group, false);
            case SHARE_RECORDS_SKIPPED -> new Point(text(kind, first.group(), first.topic(), amount), Pages.retention(first.topic()), false);
            case UNTIERED_HISTORY, NO_COMMITTED_OFFSET, OTHER -> new Point(text(Kind.OTHER, brokers, subjects), Pages.brokers(), false);
        };
    }

    private static String text(Kind kind, Object... values) {
        return Texts.of("Overview", "problem." + kind, values);
    }
}
