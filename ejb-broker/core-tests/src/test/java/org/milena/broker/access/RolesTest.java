package org.milena.broker.access;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Method;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.Serializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.api.WaitingBranch;
import org.milena.broker.api.access.Role;
import org.milena.broker.api.access.User;
import org.milena.broker.api.operation.BrokerOperations;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.Caller.Origin;
import org.milena.broker.api.operation.DeadLetterBatch;
import org.milena.broker.api.operation.GroupOperations;
import org.milena.broker.api.operation.GroupOperations.CommittedOffset;
import org.milena.broker.api.operation.GroupOperations.Members;
import org.milena.broker.api.operation.GroupOperations.NewOffset;
import org.milena.broker.api.operation.GroupOperations.PartitionName;
import org.milena.broker.api.operation.GroupQuery;
import org.milena.broker.api.operation.LagHistory;
import org.milena.broker.api.operation.ListQuery;
import org.milena.broker.api.operation.NameLimits;
import org.milena.broker.api.operation.OffsetTarget;
import org.milena.broker.api.operation.OperationException;
import org.milena.broker.api.operation.RecordOperations;
import org.milena.broker.api.operation.RecordOperations.NewRecord;
import org.milena.broker.api.operation.RecordOperations.RecordQuery;
import org.milena.broker.api.operation.TopicOperations;
import org.milena.broker.api.operation.TopicOperations.NewTopic;
import org.milena.broker.api.operation.TopicQuery;
import org.milena.broker.api.operation.TransactionOperations;
import org.milena.broker.operation.Operations;
import org.milena.broker.testing.EmbeddedBroker;

/** Tests each operation with each role, and with a user that is limited to topic and group prefixes. */
class RolesTest {

    private static final Caller ANNA = new Caller("anna", Origin.CONSOLE, null);
    private static final ListQuery ALL = new ListQuery("", 0, 1000);
    private static final String GROUP = "orders.app";
    private static final String TOPIC = "orders.new";
    private static final String TRANSACTION = "orders.tx";
    private static final WaitingBranch BRANCH = new WaitingBranch("1:0a:0b", "rm", "orders.branch", 1, (short) 0, Instant.EPOCH,
            WaitingBranch.State.IN_DOUBT, List.of());

    @TempDir
    static Path dir;
    private static EmbeddedBroker broker;

    /** A call of the method {@code name} of the interface {@code subject}, which requires at least {@code role}. */
    private record Operation(Class<?> subject, String name, Role role, Function<Caller, CompletionStage<?>> call) {

        @Override
        public String toString() {
            return subject.getSimpleName() + "." + name;
        }
    }

    @BeforeAll
    static void start() throws Exception {
        broker = EmbeddedBroker.start(dir);
        for (Role role : Role.values()) {
            broker.broker().access().users().save(ANNA, new User(name(role), role, List.of(), List.of(), false));
        }
        broker.broker().access().users().save(ANNA, new User("limited", Role.OPERATOR, List.of("orders."), List.of("orders."), false));
        for (String topic : List.of(TOPIC, "bills")) {
            get(operations().topics().create(ANNA, new NewTopic(topic, 1, 1, Map.of())));
            get(operations().groups().setOffsets(ANNA, topic.equals(TOPIC) ? GROUP : "bills.app",
                    List.of(new NewOffset(TOPIC, 0, 0), new NewOffset(topic, 0, 0)).stream().distinct().toList(), Members.NEW_GROUP));
        }
    }

    @AfterAll
    static void stop() {
        broker.close();
    }

    private static Operations operations() {
        return broker.broker().operations();
    }

    private static String name(Role role) {
        return role.name().toLowerCase(Locale.ROOT);
    }

    private static <T> T get(CompletionStage<T> stage) throws Exception {
        return stage.toCompletableFuture().get(60, TimeUnit.SECONDS);
    }

    /** Returns a call of every operation. The calls are harmless when they are authorized, because most of their targets do not exist. */
    private static List<Operation> allOperations() {
        List<Operation> all = new ArrayList<>();
        addTopicOperations(all, operations().topics());
        addRecordOperations(all, operations().records());
        addGroupOperations(all, operations().groups());
        addTransactionOperations(all, operations().transactions());
        BrokerOperations brokers = operations().brokers();
        all.add(new Operation(BrokerOperations.class, "cluster", Role.VIEWER, brokers::cluster));
        all.add(new Operation(BrokerOperations.class, "logDirectories", Role.VIEWER, caller -> brokers.logDirectories(caller, 1)));
        all.add(new Operation(BrokerOperations.class, "settings", Role.VIEWER, caller -> brokers.settings(caller, 1)));
        all.add(new Operation(BrokerOperations.class, "alterSettings", Role.ADMINISTRATOR,
                caller -> brokers.alterSettings(caller, null, Map.of("max.connections", "5000"))));
        all.add(new Operation(BrokerOperations.class, "validateSettings", Role.ADMINISTRATOR,
                caller -> brokers.validateSettings(caller, null, Map.of("max.connections", "5000"))));
        all.add(new Operation(BrokerOperations.class, "planBalance", Role.VIEWER, caller -> brokers.planBalance(caller, Set.of())));
        all.add(new Operation(BrokerOperations.class, "startMoves", Role.OPERATOR, caller -> brokers.startMoves(caller, List.of())));
        all.add(new Operation(BrokerOperations.class, "balance", Role.OPERATOR, caller -> brokers.balance(caller, Set.of())));
        all.add(new Operation(BrokerOperations.class, "members", Role.VIEWER, brokers::members));
        all.add(new Operation(BrokerOperations.class, "replication", Role.VIEWER, brokers::replication));
        all.add(new Operation(BrokerOperations.class, "unregister", Role.ADMINISTRATOR, caller -> brokers.unregister(caller, 9)));
        all.add(new Operation(BrokerOperations.class, "moves", Role.VIEWER, brokers::moves));
        all.add(new Operation(BrokerOperations.class, "cancelMoves", Role.OPERATOR, brokers::cancelMoves));
        return all;
    }

    private static void addTopicOperations(List<Operation> all, TopicOperations topics) {
        Class<?> subject = TopicOperations.class;
        all.add(new Operation(subject, "list", Role.VIEWER, caller -> topics.list(caller, ALL)));
        all.add(new Operation(subject, "overview", Role.VIEWER,
                caller -> topics.overview(caller, new TopicQuery(ALL, TopicQuery.Order.NAME, false, true), NameLimits.NONE)));
        all.add(new Operation(subject, "describe", Role.VIEWER, caller -> topics.describe(caller, TOPIC)));
        all.add(new Operation(subject, "settings", Role.VIEWER, caller -> topics.settings(caller, TOPIC)));
        all.add(new Operation(subject, "summary", Role.VIEWER, caller -> topics.summary(caller, TOPIC)));
        all.add(new Operation(subject, "partitionSizes", Role.VIEWER, caller -> topics.partitionSizes(caller, TOPIC)));
        all.add(new Operation(subject, "tieredStorage", Role.VIEWER, caller -> topics.tieredStorage(caller, NameLimits.NONE)));
        all.add(new Operation(subject, "displaced", Role.VIEWER, caller -> topics.displaced(caller, TOPIC)));
        all.add(new Operation(subject, "exportDisplaced", Role.READER, caller -> topics.exportDisplaced(caller, TOPIC, 0, "0".repeat(16))));
        all.add(new Operation(subject, "discardDisplaced", Role.OPERATOR, caller -> topics.discardDisplaced(caller, TOPIC, 0, "0".repeat(16))));
        all.add(new Operation(subject, "authorizedOperations", Role.VIEWER, caller -> topics.authorizedOperations(caller, TOPIC)));
        all.add(new Operation(subject, "defaults", Role.VIEWER, topics::defaults));
        all.add(new Operation(subject, "validateSettings", Role.OPERATOR,
                caller -> topics.validateSettings(caller, TOPIC, Map.of("retention.ms", "-1"))));
        all.add(new Operation(subject, "create", Role.OPERATOR, caller -> topics.create(caller, new NewTopic(TOPIC, 1, 1, Map.of()))));
        all.add(new Operation(subject, "delete", Role.OPERATOR, caller -> topics.delete(caller, "orders.none")));
        all.add(new Operation(subject, "addPartitions", Role.OPERATOR, caller -> topics.addPartitions(caller, TOPIC, 1)));
        all.add(new Operation(subject, "alterSettings", Role.OPERATOR, caller -> topics.alterSettings(caller, TOPIC, Map.of("retention.ms", "-1"))));
        all.add(new Operation(subject, "electLeader", Role.OPERATOR, caller -> topics.electLeader(caller, TOPIC, 0, false)));
        all.add(new Operation(subject, "followersBehind", Role.VIEWER, caller -> topics.followersBehind(caller, TOPIC)));
        all.add(new Operation(subject, "planReplicas", Role.VIEWER, caller -> topics.planReplicas(caller, List.of())));
        all.add(new Operation(subject, "addReplicas", Role.OPERATOR, caller -> topics.addReplicas(caller, List.of())));
    }

    private static void addRecordOperations(List<Operation> all, RecordOperations records) {
        Class<?> subject = RecordOperations.class;
        all.add(new Operation(subject, "offsets", Role.VIEWER, caller -> records.offsets(caller, TOPIC, 0)));
        all.add(new Operation(subject, "offsetAt", Role.VIEWER, caller -> records.offsetAt(caller, TOPIC, 0, Instant.EPOCH)));
        all.add(new Operation(subject, "ranges", Role.VIEWER, caller -> records.ranges(caller, TOPIC, List.of(0)).get(0)));
        all.add(new Operation(subject, "offsetsAt", Role.VIEWER, caller -> records.offsetsAt(caller, TOPIC, List.of(0), Instant.EPOCH).get(0)));
        all.add(new Operation(subject, "readTogether", Role.READER,
                caller -> records.readTogether(caller, List.of(new RecordQuery(TOPIC, 0, 0, 1, true)))));
        all.add(new Operation(subject, "read", Role.READER, caller -> records.read(caller, new RecordQuery(TOPIC, 0, 0, 1, true))));
        all.add(new Operation(subject, "send", Role.OPERATOR, caller -> records.send(caller, TOPIC, new NewRecord(0, null, null, new byte[1],
                List.of()))));
        all.add(new Operation(subject, "readLarge", Role.READER, caller -> records.readLarge(caller, TOPIC, 0, 0)));
        all.add(new Operation(subject, "sendCompressed", Role.OPERATOR,
                caller -> records.sendCompressed(caller, TOPIC, new NewRecord(0, null, null, new byte[1], List.of()))));
        all.add(new Operation(subject, "closeDeadLetters", Role.OPERATOR,
                caller -> records.closeDeadLetters(caller, new DeadLetterBatch(TOPIC, 0, List.of(), null))));
        all.add(new Operation(subject, "deleteBefore", Role.OPERATOR, caller -> records.deleteBefore(caller, TOPIC, 0, 0)));
    }

    private static void addGroupOperations(List<Operation> all, GroupOperations groups) {
        Class<?> subject = GroupOperations.class;
        all.add(new Operation(subject, "list", Role.VIEWER, caller -> groups.list(caller, ALL)));
        all.add(new Operation(subject, "overview", Role.VIEWER,
                caller -> groups.overview(caller, new GroupQuery(ALL, "", GroupQuery.Order.NAME, false), NameLimits.NONE)));
        all.add(new Operation(subject, "clusterOverview", Role.VIEWER,
                caller -> groups.clusterOverview(caller, new GroupQuery(ALL, "", GroupQuery.Order.NAME, false), NameLimits.NONE)));
        all.add(new Operation(subject, "troubles", Role.VIEWER, caller -> groups.troubles(caller, NameLimits.NONE)));
        all.add(new Operation(subject, "retention", Role.VIEWER, caller -> groups.retention(caller, NameLimits.NONE)));
        all.add(new Operation(subject, "describe", Role.VIEWER, caller -> groups.describe(caller, GROUP)));
        all.add(new Operation(subject, "progress", Role.VIEWER, caller -> groups.progress(caller, GROUP)));
        all.add(new Operation(subject, "progressOfAllPartitions", Role.VIEWER, caller -> groups.progressOfAllPartitions(caller, GROUP)));
        all.add(new Operation(subject, "lagHistories", Role.VIEWER, caller -> groups.lagHistories(caller, List.of(GROUP))));
        all.add(new Operation(subject, "listeners", Role.VIEWER, caller -> groups.listeners(caller, GROUP)));
        all.add(new Operation(subject, "tasks", Role.VIEWER, caller -> groups.tasks(caller, GROUP)));
        all.add(new Operation(subject, "planOffsets", Role.VIEWER,
                caller -> groups.planOffsets(caller, GROUP, List.of(new PartitionName(TOPIC, 0)), new OffsetTarget.Earliest())));
        all.add(new Operation(subject, "setOffsets", Role.OPERATOR,
                caller -> groups.setOffsets(caller, GROUP, List.of(new NewOffset(TOPIC, 0, 0)), Members.REJOIN)));
        all.add(new Operation(subject, "committedOffsets", Role.VIEWER, caller -> groups.committedOffsets(caller, GROUP)));
        all.add(new Operation(subject, "commitOffsets", Role.OPERATOR,
                caller -> groups.commitOffsets(caller, GROUP, List.of(new CommittedOffset(TOPIC, 0, 0, "")))));
        all.add(new Operation(subject, "forgetOffsets", Role.OPERATOR, caller -> groups.forgetOffsets(caller, "orders.none", TOPIC)));
        all.add(new Operation(subject, "removeMember", Role.OPERATOR, caller -> groups.removeMember(caller, GROUP, "nobody")));
        all.add(new Operation(subject, "delete", Role.OPERATOR, caller -> groups.delete(caller, "orders.none")));
    }

    private static void addTransactionOperations(List<Operation> all, TransactionOperations transactions) {
        Class<?> subject = TransactionOperations.class;
        all.add(new Operation(subject, "list", Role.VIEWER, caller -> transactions.list(caller, ALL)));
        all.add(new Operation(subject, "describe", Role.VIEWER, caller -> transactions.describe(caller, "orders.none")));
        all.add(new Operation(subject, "waitingBranches", Role.VIEWER, transactions::waitingBranches));
        all.add(new Operation(subject, "unfinished", Role.VIEWER, caller -> transactions.unfinished(caller, ALL)));
        all.add(new Operation(subject, "abort", Role.OPERATOR, caller -> transactions.abort(caller, TRANSACTION)));
        all.add(new Operation(subject, "completeBranch", Role.OPERATOR, caller -> transactions.completeBranch(caller, BRANCH, true)));
        all.add(new Operation(subject, "forgetBranch", Role.OPERATOR, caller -> transactions.forgetBranch(caller, BRANCH)));
    }

    @Test
    void allOperationsAreCovered() {
        TreeSet<String> operations = new TreeSet<>();
        Stream.of(TopicOperations.class, RecordOperations.class, GroupOperations.class, TransactionOperations.class, BrokerOperations.class)
                .forEach(subject -> Stream.of(subject.getMethods()).map(Method::getName)
                        .forEach(name -> operations.add(subject.getSimpleName() + "." + name)));
        assertThat(allOperations().stream().map(Operation::toString)).containsExactlyInAnyOrderElementsOf(operations);
    }

    /** Calls the operation and returns the message of its authorization error, or null if it succeeded or failed for another reason. */
    private static String authorizationError(Operation operation, Caller caller) throws Exception {
        try {
            get(operation.call.apply(caller));
            return null;
        } catch (ExecutionException e) {
            assertThat(e.getCause()).as(operation.toString()).isInstanceOf(OperationException.class);
            return ((OperationException) e.getCause()).error().endsWith("AUTHORIZATION_FAILED") ? e.getCause().getMessage() : null;
        }
    }

    @Test
    void eachOperationRequiresItsRole() throws Exception {
        Serializer<byte[]> bytes = new ByteArraySerializer();
        try (Producer<byte[], byte[]> producer = new KafkaProducer<>(broker.properties("transactional.id", TRANSACTION), bytes, bytes)) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>(TOPIC, new byte[1])).get(); // abort first checks that the transaction is open
            checkEachRole();
        }
    }

    private static void checkEachRole() throws Exception {
        // A user without a role cannot log in. Lists are filtered rather than refused, so that user gets empty lists.
        assertThat(get(operations().topics().list(new Caller(name(Role.NONE), Origin.CONSOLE, "192.0.2.1"), ALL)).entries()).isEmpty();
        for (Operation operation : allOperations()) {
            for (Role role : List.of(Role.VIEWER, Role.READER, Role.OPERATOR, Role.ADMINISTRATOR)) {
                String refusal = authorizationError(operation,
                        new Caller(name(role), role == Role.READER ? Origin.REST : Origin.CONSOLE, "192.0.2.1"));
                if (role.includes(operation.role)) {
                    assertThat(refusal).as(operation + " by " + role).isNull();
                } else {
                    assertThat(refusal).as(operation + " by " + role).endsWith(": This operation requires the role " + name(operation.role) + ", but "
                            + name(role) + " has the role " + name(role));
                }
            }
            assertThat(authorizationError(operation, new Caller("somebody", Origin.APPLICATION, null)))
                    .as(operation + " by an application").isNull();
        }
    }

    /** Lists that are built from in-memory state are not refused. They are filtered, so they are empty for an unknown user. */
    @Test
    void anUnknownUserIsDeniedEverything() throws Exception {
        Caller eve = new Caller("eve", Origin.REST, null);
        for (Operation operation : allOperations()) {
            String refusal = authorizationError(operation, eve);
            if (refusal != null) {
                assertThat(refusal).endsWith(": There is no user eve. Log in");
            } else {
                assertThat(operation.toString()).isIn("TopicOperations.list", "TopicOperations.overview", "GroupOperations.overview",
                        "GroupOperations.clusterOverview",
                        "GroupOperations.troubles", "GroupOperations.lagHistories", "GroupOperations.retention");
            }
        }
        assertThat(get(operations().topics().list(eve, ALL)).entries()).isEmpty();
        assertThat(get(operations().groups().overview(eve, new GroupQuery(ALL, "", GroupQuery.Order.NAME, false), NameLimits.NONE)).total()).isZero();
        assertThat(get(operations().topics().overview(eve, new TopicQuery(ALL, TopicQuery.Order.NAME, false, true), NameLimits.NONE)).entries())
                .isEmpty();
        assertThat(get(operations().groups().troubles(eve, NameLimits.NONE))).isEqualTo(new GroupOperations.Troubles(List.of(), List.of()));
        assertThat(get(operations().groups().lagHistories(eve, List.of(GROUP)))).containsExactly(LagHistory.empty(GROUP));
    }

    @Test
    void prefixLimitsApplyToSingleResourcesAndToLists() throws Exception {
        Caller limited = new Caller("limited", Origin.CONSOLE, null);
        for (Operation operation : allOperations()) {
            String refusal = authorizationError(operation, limited);
            if (operation.role == Role.ADMINISTRATOR) {
                assertThat(refusal).contains("requires the role administrator");
            } else if (operation.name.endsWith("Branch")) {
                assertThat(refusal).endsWith("Completing an XA branch requires a user without topic or group prefixes, but limited is "
                        + "limited by prefixes");
            } else {
                assertThat(refusal).as(operation.toString()).isNull();
            }
        }
        Operations all = operations();
        assertThat(get(all.topics().list(limited, ALL)).entries()).extracting(TopicOperations.Topic::name).containsExactly(TOPIC);
        assertThat(get(all.topics().overview(limited, new TopicQuery(ALL, TopicQuery.Order.LAG, true, true), NameLimits.NONE)).entries())
                .singleElement().satisfies(topic -> assertThat(topic.readers()).extracting(TopicOperations.Reader::group).containsExactly(GROUP));
        assertThat(get(all.groups().list(limited, ALL)).entries()).extracting(GroupOperations.Group::name).containsExactly(GROUP);
        assertThat(get(all.brokers().logDirectories(limited, 1)).get(0).partitions()).isEqualTo(1);
        assertThat(get(all.brokers().planBalance(limited, Set.of())).brokers().get(0).before().replicas()).isEqualTo(1);
        Map<String, CompletionStage<?>> deniedByMessage = Map.of(
                "limited may only use topics that begin with orders., not bills", all.topics().describe(limited, "bills"),
                "limited may only use groups that begin with orders., not bills.app", all.groups().progress(limited, "bills.app"),
                "limited is limited to topics [orders.] and groups [orders.], and the transactional id bills.tx has none of these prefixes",
                all.transactions().abort(limited, "bills.tx"));
        for (Map.Entry<String, CompletionStage<?>> denied : deniedByMessage.entrySet()) {
            assertThat(denied.getValue().toCompletableFuture()).failsWithin(60, TimeUnit.SECONDS).withThrowableThat()
                    .withMessageEndingWith(": " + denied.getKey());
        }
    }
}
