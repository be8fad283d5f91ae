package org.milena.jms.suites.judge;

import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.Session;
import jakarta.jms.XAConnectionFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.GroupOperations.PartitionName;
import org.milena.broker.api.operation.UnfinishedRecord;
import org.milena.broker.api.operation.UnfinishedRecord.State;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.broker.testing.TopicContents;
import org.milena.jms.MilenaConnectionFactory;
import org.milena.jms.MilenaXAConnectionFactory;
import org.milena.jms.suites.judge.Program.Line;
import org.milena.jms.suites.judge.Step.Bin;
import org.milena.jms.suites.judge.Step.Ending;
import org.milena.jms.suites.judge.Step.Source;
import org.milena.jms.suites.judge.Step.Target;
import org.milena.testing.Wait;

/** Milena's embedded broker, with the provider's jar. */
final class MilenaProvider implements Provider {

    private static final Caller OPERATOR = new Caller("judge", Caller.Origin.APPLICATION, null);
    private static final int PAGE_RECORDS = 1_000;
    /** What a new queue has by default, and a subscription only if it is set. */
    private static final List<AlterConfigOp> LIKE_A_QUEUE = Stream.of("milena.share.priority.enable", "milena.share.key.order.pass.delayed.enable")
            .map(name -> new AlterConfigOp(new ConfigEntry(name, "true"), AlterConfigOp.OpType.SET)).toList();

    private final EmbeddedBroker broker;
    private final Admin admin;
    private final MilenaConnectionFactory factory;
    private final MilenaXAConnectionFactory xaFactory;
    /** Creates queues, so that the programs' factory does not remember them as they were before their configuration. */
    private final MilenaConnectionFactory creator;

    MilenaProvider(Path dir) {
        String limit = String.valueOf(Model.DELIVERY_LIMIT);
        broker = EmbeddedBroker.start(dir, new InMemoryMetadataStore(),
                Map.of("group.share.delivery.count.limit", limit, "group.share.max.delivery.count.limit", limit));
        broker.delayMarkers(0);
        admin = Admin.create(broker.properties());
        factory = configure(new MilenaConnectionFactory(broker.bootstrap()));
        xaFactory = configure(new MilenaXAConnectionFactory(broker.bootstrap()));
        xaFactory.setResourceManager("judge");
        creator = configure(new MilenaConnectionFactory(broker.bootstrap()));
    }

    private static <T extends MilenaConnectionFactory> T configure(T created) {
        String timeoutMs = String.valueOf(Wait.TIMEOUT.toMillis());
        created.setClientProperties(Map.of("delivery.timeout.ms", timeoutMs, "request.timeout.ms", timeoutMs));
        created.setTransactionTimeoutMs((int) Wait.TIMEOUT.toMillis());
        return created;
    }

    @Override
    public ConnectionFactory factory() {
        return factory;
    }

    @Override
    public XAConnectionFactory xaFactory() {
        return xaFactory;
    }

    @Override
    public void prepare(Names names, Program program) throws Exception {
        Set<Target> expiring = program.lines().stream().map(Line::step).filter(Step.Empty.class::isInstance).map(Step.Empty.class::cast)
                .filter(empty -> empty.bin() == Bin.EXPIRED).map(Step.Empty::target).collect(Collectors.toSet());
        for (Target queue : expiring) {
            try (Connection connection = creator.createConnection()) {
                Session session = connection.createSession();
                session.createProducer(session.createQueue(names.of(queue)));
            }
            ConfigEntry expiryTopic = new ConfigEntry("milena.jms.expiry.topic", names.of(Bin.EXPIRED, queue));
            admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.TOPIC, names.of(queue)),
                    List.of(new AlterConfigOp(expiryTopic, AlterConfigOp.OpType.SET)))).all().get();
        }
    }

    /** The provider waits only a short time for a commit's markers, and not at all for an automatic acknowledgement. */
    @Override
    public void settle(Names names, Line line, Session session, Duration patience) throws Exception {
        if (line.step() instanceof Step.OpenConsumer open && !open.source().isQueue() && open.source() != Source.TOPIC) {
            ConfigResource group = new ConfigResource(ConfigResource.Type.GROUP, group(names, open.source()));
            admin.incrementalAlterConfigs(Map.of(group, LIKE_A_QUEUE)).all().get();
        }
        if (line.step() instanceof Step.End end && end.ending() == Ending.COMMIT) {
            TopicContents.awaitMarkers(admin);
        }
        line.groupSizes().forEach((source, sizes) -> Wait.forValue("the unfinished messages of " + source + " to be " + sizes, patience,
                () -> statesByGroup(names, source), states -> isSettled(states, sizes)));
    }

    private static boolean isSettled(Map<String, List<State>> states, Map<String, Long> sizes) {
        return sizes.entrySet().stream().allMatch(size -> {
            List<State> ofGroup = states.getOrDefault(size.getKey(), List.of());
            return ofGroup.size() == size.getValue() && (ofGroup.isEmpty() || ofGroup.get(0) != State.WAITING_FOR_KEY);
        });
    }

    private Map<String, List<State>> statesByGroup(Names names, Source source) throws Exception {
        String topic = names.of(source.target);
        List<UnfinishedRecord> records = broker.broker().operations().shareGroups()
                .unfinishedRecords(OPERATOR, group(names, source), new PartitionName(topic, 0), 0, PAGE_RECORDS).toCompletableFuture().get()
                .records();
        return records.stream().filter(record -> record.key() != null && !isDelayedLong(record)).collect(Collectors.groupingBy(
                record -> new String(record.key(), StandardCharsets.UTF_8), Collectors.mapping(UnfinishedRecord::state, Collectors.toList())));
    }

    private static boolean isDelayedLong(UnfinishedRecord record) {
        return record.due() != null && record.due().isAfter(Instant.now().plus(Duration.ofMinutes(1)));
    }

    private static String group(Names names, Source source) {
        return source.isQueue() ? names.of(source.target)
                : names.clientId() + (source.isDurable() ? ":jms-durable:" : ":jms-shared:") + names.subscription(source);
    }

    @Override
    public void close() {
        xaFactory.close();
        factory.close();
        creator.close();
        admin.close();
        broker.close();
    }

    @Override
    public String toString() {
        return "Milena";
    }
}
