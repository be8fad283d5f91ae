package org.milena.web.topics;

import jakarta.ejb.EJB;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import org.milena.broker.api.operation.GroupOperations;
import org.milena.broker.api.operation.NameOwner;
import org.milena.broker.api.operation.RecordOperations;
import org.milena.broker.api.operation.RecordOperations.Offsets;
import org.milena.broker.api.operation.TopicOperations;
import org.milena.broker.api.operation.TopicOperations.Follower;
import org.milena.broker.api.operation.TopicOperations.Partition;
import org.milena.broker.api.operation.TopicOperations.Reader;
import org.milena.broker.api.operation.TopicOperations.TopicOverview;
import org.milena.web.login.CurrentUser;
import org.milena.web.page.Amounts;
import org.milena.web.page.Await;
import org.milena.web.page.CurrentUrl;
import org.milena.web.page.Format;
import org.milena.web.page.InputException;
import org.milena.web.page.ListParameters;
import org.milena.web.page.Notices;
import org.milena.web.page.Texts;

/** The overview page of a topic: its totals, partitions and consumer groups. */
@Named
@RequestScoped
public class TopicPage {

    /** A partition with its log start offset, high watermark and size. These numbers are -1 while its leader is unavailable. */
    public record Row(Partition partition, long start, long end, long bytes, List<OutOfSync> outOfSync) {

        public long messages() {
            return end < 0 ? -1 : end - start;
        }
    }

    /**
     * A replica outside the ISR.
     *
     * @param lag the replica's lag in messages; 0 or less if the leader reports none
     */
    public record OutOfSync(int broker, long lag) {

        public String getLabel() {
            return Texts.of("Topics", lag > 0 ? "replica.behind" : "replica.out", broker, Format.count(lag));
        }
    }

    @EJB
    private TopicOperations topics;

    @EJB
    private GroupOperations groups;

    @EJB
    private RecordOperations records;

    @Inject
    private CurrentUser me;

    @Inject
    private ListParameters parameters;

    @Inject
    private Notices notices;

    private TopicOverview overview;
    private List<Reader> lags = List.of();
    private int ownGroupCount;
    private List<Row> rows;
    private boolean alterable;
    private String wantedPartitions = "";

    public void load() {
        overview = Await.result(topics.summary(me.caller(), getName()));
        List<Reader> all = new GroupLags(group -> groups.progress(me.caller(), group), GroupLags.TIMEOUT).all(overview);
        List<Reader> ofApplications = all.stream().filter(reader -> !NameOwner.ofGroup(reader.group()).isInternal()).toList();
        lags = parameters.isInternal() ? all : ofApplications;
        ownGroupCount = all.size() - ofApplications.size();
        alterable = !overview.internal() && Await.result(topics.authorizedOperations(me.caller(), getName())).contains("ALTER");
        List<Partition> partitions = Await.result(topics.describe(me.caller(), getName())).partitions().stream()
                .skip(parameters.getFrom()).limit(parameters.getSize()).toList();
        List<CompletionStage<Offsets>> offsets = partitions.stream().map(partition -> records.offsets(me.caller(), getName(), partition.index())
                .exceptionally(unavailable -> new Offsets(-1, -1, -1))).toList();
        Map<Integer, Long> sizes = Await.result(topics.partitionSizes(me.caller(), getName()));
        List<Follower> laggingFollowers = partitions.stream().allMatch(partition -> partition.inSync().containsAll(partition.replicas()))
                ? List.of() : Await.result(topics.followersBehind(me.caller(), getName()));
        rows = IntStream.range(0, partitions.size()).mapToObj(i -> {
            Partition partition = partitions.get(i);
            Offsets range = Await.result(offsets.get(i));
            return new Row(partition, range.first(), range.end(), sizes.getOrDefault(partition.index(), -1L),
                    outOfSync(partition, laggingFollowers));
        }).toList();
    }

    static List<OutOfSync> outOfSync(Partition partition, List<Follower> laggingFollowers) {
        return partition.replicas().stream().filter(broker -> !partition.inSync().contains(broker)).map(broker -> new OutOfSync(broker,
                laggingFollowers.stream().filter(follower -> follower.partition() == partition.index() && follower.broker() == broker)
                        .mapToLong(Follower::behind).findFirst().orElse(0))).toList();
    }

    public void addPartitions() {
        load(); // needed to render the page again if the form is rejected
        int total = Amounts.parseCount(Texts.of("Topics", "partitions.total"), wantedPartitions, 1, Integer.MAX_VALUE);
        if (total <= overview.partitions()) {
            throw new InputException(Texts.of("Topics", "partitions.fewer", Format.count(overview.partitions())));
        }
        Await.result(topics.addPartitions(me.caller(), getName(), total));
        notices.addAndRedirect(Texts.of("Topics", "partitions.added", getName(), Format.count(total)), CurrentUrl.of("topic", "name", getName()));
    }

    /** Formats broker ids as a comma-separated list, as Kafka's tools do. */
    public String ids(List<Integer> brokers) {
        return brokers.isEmpty() ? "–" : String.join(", ", brokers.stream().map(String::valueOf).toList());
    }

    public String getName() {
        return TopicParameter.name();
    }

    /** The number of Milena's own groups that consume the topic, whether or not they are listed. */
    public int getOwnGroupCount() {
        return ownGroupCount;
    }

    public TopicOverview getOverview() {
        return overview;
    }

    /** The topic's consumer groups, the largest lag first. */
    public List<Reader> getLags() {
        return lags;
    }

    /** The partitions on the current page of the table. */
    public List<Row> getRows() {
        return rows;
    }

    /** Whether the user may add partitions. Before {@link #load} it is true, because Faces ignores a submitted form that is not rendered. */
    public boolean isAlterable() {
        return overview == null || alterable;
    }

    /** Returns the new total number of partitions, as the user entered it. */
    public String getWantedPartitions() {
        return wantedPartitions;
    }

    public void setWantedPartitions(String wantedPartitions) {
        this.wantedPartitions = wantedPartitions;
    }
}
