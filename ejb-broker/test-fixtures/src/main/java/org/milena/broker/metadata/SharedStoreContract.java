package org.milena.broker.metadata;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.NotControllerException;
import org.apache.kafka.common.errors.StaleBrokerEpochException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.milena.broker.acl.StoredAcl;
import org.milena.broker.api.security.Acl;
import org.milena.broker.cluster.ClusterView;
import org.milena.broker.cluster.Member;
import org.milena.broker.cluster.MemberStore;
import org.milena.broker.metadata.MetadataImage.Address;
import org.milena.broker.metadata.MetadataStore.Changes;
import org.milena.broker.metadata.MetadataStore.PartitionRow;
import org.milena.broker.metadata.MetadataStore.PartitionUpdate;
import org.milena.broker.metadata.MetadataStore.TopicRow;

/**
 * The tests that every metadata store must pass if several brokers share it. The store may contain data left by other tests.
 *
 * <p>The store numbers its changes in ascending order. A broker passes the last change number that it has seen to {@code changesSince}, or 0 for a
 * full snapshot. The result has these parts:
 * <ul>
 * <li>{@code changes()}: the change number to pass next.
 * <li>{@code whole()}: whether the result is a full snapshot.
 * <li>{@code topics()} and {@code gone()}: the topics that were created or changed, and those that were deleted, since the given number.
 * <li>{@code deleted()}: all deleted topics whose logs may still exist. {@code forgetDeleted} removes topics from this set.
 * <li>{@code settings()}: all configs that do not belong to a topic, or null if none of them has changed.
 * </ul>
 *
 * <p>A {@link Member} is a registered broker, and an incarnation is a number that identifies one start of a broker, like Kafka's broker epoch. {@code
 * decideAs} sets the controller epoch with which a connection writes. {@code releaseConfigs} clears the flag that marks a topic's configs as unknown.
 */
public abstract class SharedStoreContract {

    /** One broker's connection to the shared store. */
    public record StoreConnection(MetadataStore metadata, MemberStore members) {
    }

    /** Returns a connection to the same store for another broker. */
    protected abstract StoreConnection connect();

    /** The feature level of all test brokers. The tests share a store, whose level another test may have raised to this value. */
    protected static final int LEVEL = 9;

    /** The connections of two brokers to the same store. */
    private StoreConnection a;
    private StoreConnection b;

    @BeforeEach
    void open() {
        a = connect();
        b = connect();
        a.metadata.clusterId("cluster");
    }

    /** Returns the state of a partition with replicas 1 and 2, of which only 1 is in the ISR. */
    private static PartitionRow row(int index, int leader, int epoch, long version) {
        return new PartitionRow(index, leader, epoch, List.of(1, 2), List.of(1), version);
    }

    /** Returns a new topic with two partitions, the second of which has no leader yet. */
    private static TopicRow topic(Map<String, String> configs) {
        Uuid id = Uuid.randomUuid();
        return new TopicRow(id, "t-" + id, false, false, List.of(row(0, 1, 0, 0), row(1, -1, -1, 0)), configs);
    }

    /** Returns the number of the latest change in the store, whichever broker made it. */
    private static long lastChange(StoreConnection access) {
        return access.metadata.changesSince(0).changes();
    }

    /** Registers a new incarnation of the broker. */
    private static Member startBroker(StoreConnection access, int id) {
        Member member = new Member(id, access.metadata.newIncarnation(id, 0), 0, Member.State.STARTING, List.of(), null, LEVEL);
        access.members.register(member);
        return member;
    }

    private static Member registered(ClusterView view, int id) {
        return view.members().stream().filter(member -> member.id() == id).findFirst().orElseThrow();
    }

    @Test
    void everyTopicChangeReturnsTheWholeTopic() {
        TopicRow other = topic(Map.of());
        a.metadata.createTopic(other);
        long before = lastChange(b);
        TopicRow topic = topic(Map.of("retention.ms", "1"));
        a.metadata.createTopic(topic);
        Changes created = b.metadata.changesSince(before);
        assertThat(created.topics()).containsExactly(topic);
        assertThat(created.gone()).isEmpty();
        assertThat(created.settings()).isNull();
        assertThat(created.whole()).isFalse();
        assertThat(b.metadata.changesSince(0)).satisfies(all -> assertThat(all.whole()).isTrue())
                .satisfies(all -> assertThat(all.topics()).contains(topic, other));
        List<Runnable> changes = List.of(
            () -> a.metadata.addPartitions(topic.id(), List.of(row(2, -1, -1, 0))),
            () -> a.metadata.removePartitions(topic.id(), 2),
            () -> assertThat(a.metadata.updatePartition(topic.id(), row(0, 2, 1, 0), 0)).isTrue(),
            () -> assertThat(a.metadata.updatePartitions(List.of(new PartitionUpdate(topic.id(), row(1, 2, 0, 0), 0)))).isTrue(),
            () -> a.metadata.alterConfigs("topic", topic.name(), Map.of("retention.ms", "2", "cleanup.policy", "compact")),
            () -> a.metadata.alterConfigs("topic", topic.name(), Collections.singletonMap("retention.ms", null)),
            () -> a.metadata.releaseConfigs(topic.id()));
        long position = created.changes();
        for (Runnable change : changes) {
            change.run();
            Changes next = b.metadata.changesSince(position);
            assertThat(next.changes()).isGreaterThan(position);
            assertThat(next.topics()).isEqualTo(a.metadata.load().topics().stream().filter(row -> row.id().equals(topic.id())).toList()).hasSize(1);
            position = next.changes();
        }
        assertThat(b.metadata.changesSince(position)).isEqualTo(new Changes(position, false, List.of(), Set.of(), null, a.metadata.load().deleted()));
    }

    @Test
    void anotherBrokerReadsOnlyTheAclsThatHaveChanged() {
        a.metadata.createTopic(topic(Map.of())); // The first read of an empty store would be a full snapshot.
        List<String> keys = List.of(UUID.randomUUID().toString(), UUID.randomUUID().toString());
        Acl acl = Acl.allow("User:app", Acl.Operation.READ, Acl.ResourceType.TOPIC, Acl.PatternType.LITERAL, "orders");
        for (String value : new String[] {StoredAcl.encode(acl), null}) {
            for (String key : keys) {
                long position = lastChange(b);
                Map<String, String> change = Collections.singletonMap(key, value);
                a.metadata.alterConfigs(AclMetadata.TYPE, AclMetadata.NAME, change);
                Changes next = b.metadata.changesSince(position);
                assertThat(next.settings()).isNull();
                assertThat(next.acls()).isEqualTo(change);
            }
        }
    }

    @Test
    void partitionVersionIncreasesEvenIfTheStateIsUnchanged() {
        TopicRow topic = topic(Map.of());
        a.metadata.createTopic(topic);
        for (int version = 0; version < 3; version++) {
            assertThat(a.metadata.updatePartition(topic.id(), row(0, 1, 0, 0), version)).isTrue();
            assertThat(a.metadata.updatePartition(topic.id(), row(0, 1, 0, 0), version)).isFalse();
        }
        assertThat(b.metadata.changesSince(0).topics()).filteredOn(row -> row.id().equals(topic.id()))
            .allSatisfy(row -> assertThat(row.partitions().get(0).version()).isEqualTo(3)).hasSize(1);
    }

    @Test
    void eligibleReplicasReassignmentAndReconciliationAreStoredWithTheIsr() {
        TopicRow topic = topic(Map.of());
        a.metadata.createTopic(topic);
        List<List<Integer>> brokerLists = List.of(List.of(), List.of(2), List.of(3, 1), List.of(2));
        for (int version = 0; version < brokerLists.size() - 1; version++) {
            PartitionRow next = new PartitionRow(0, -1, 1, List.of(1, 2, 3), brokerLists.get(version), brokerLists.get(version + 1), version + 1,
                new Reassignment(brokerLists.get(version + 1), brokerLists.get(version)), new Reconciliation(version == 0, version - 1));
            assertThat(a.metadata.updatePartition(topic.id(), next, version)).isTrue();
            assertThat(b.metadata.changesSince(0).topics()).filteredOn(row -> row.id().equals(topic.id()))
                .allSatisfy(row -> assertThat(row.partitions().get(0)).isEqualTo(next)).hasSize(1);
        }
    }

    @Test
    void failedWritesDoNotCountAsChanges() {
        TopicRow topic = topic(Map.of());
        a.metadata.createTopic(topic);
        long before = lastChange(b);
        assertThat(a.metadata.updatePartition(topic.id(), row(0, 2, 1, 0), 7)).isFalse();
        assertThat(a.metadata.updatePartition(topic.id(), row(9, 2, 1, 0), 0)).isFalse();
        assertThat(a.metadata.updatePartitions(List.of(new PartitionUpdate(topic.id(), row(0, 2, 1, 0), 0),
            new PartitionUpdate(topic.id(), row(1, 2, 1, 0), 7)))).isFalse();
        assertThatThrownBy(() -> a.metadata.createTopic(new TopicRow(Uuid.randomUuid(), topic.name(), false, false, List.of(), Map.of())));
        a.metadata.deleteTopic(Uuid.randomUuid());
        assertThat(lastChange(b)).isEqualTo(before);
    }

    @Test
    void deletionIsStillReportedAfterTheTopicIdIsForgotten() {
        TopicRow topic = topic(Map.of("retention.ms", "1"));
        a.metadata.createTopic(topic);
        long before = lastChange(b);
        a.metadata.deleteTopic(topic.id());
        Changes deleted = b.metadata.changesSince(before);
        assertThat(deleted.topics()).isEmpty();
        assertThat(deleted.gone()).containsExactly(topic.id());
        assertThat(deleted.deleted()).contains(topic.id());
        a.metadata.forgetDeleted(List.of(topic.id()));
        Changes forgotten = b.metadata.changesSince(deleted.changes());
        assertThat(forgotten.changes()).isGreaterThan(deleted.changes());
        assertThat(forgotten.deleted()).doesNotContain(topic.id());
        assertThat(a.metadata.load().deleted()).doesNotContain(topic.id());
        assertThat(b.metadata.changesSince(before).gone()).as("for a reader that missed the deletion").containsExactly(topic.id());
        TopicRow recreated = new TopicRow(Uuid.randomUuid(), topic.name(), false, false, List.of(), Map.of());
        a.metadata.createTopic(recreated);
        assertThat(b.metadata.changesSince(before).topics()).containsExactly(recreated);
    }

    @Test
    void allConfigsAreReturnedWhenOneHasChanged() {
        a.metadata.alterConfigs("broker", "", Map.of("log.retention.ms", "1"));
        long before = lastChange(b);
        a.metadata.alterConfigs("group", "g", Map.of("consumer.session.timeout.ms", "50000"));
        Changes changed = b.metadata.changesSince(before);
        assertThat(changed.topics()).isEmpty();
        assertThat(changed.settings()).isEqualTo(b.metadata.changesSince(0).settings());
        assertThat(changed.settings().get("broker")).containsEntry("", Map.of("log.retention.ms", "1"));
        assertThat(changed.settings().get("group")).containsEntry("g", Map.of("consumer.session.timeout.ms", "50000"));
        assertThat(b.metadata.changesSince(changed.changes()).settings()).isNull();
    }

    /** Makes the broker the controller, and returns the new controller epoch. */
    private static long takeControl(StoreConnection access, Member member) {
        long epoch = access.members.takeControl(member.id(), member.incarnation(), access.members.heartbeat(member.id(), member.incarnation())
                .controllerEpoch());
        access.metadata.decideAs(epoch);
        return epoch;
    }

    /** Returns one call of each method that changes metadata. */
    private static List<ThrowingCallable> allKindsOfChanges(StoreConnection access, TopicRow topic, TopicRow deleted) {
        return List.of(
            () -> access.metadata.createTopic(topic(Map.of())),
            () -> access.metadata.deleteTopic(topic.id()),
            () -> access.metadata.forgetDeleted(List.of(deleted.id())),
            () -> access.metadata.addPartitions(topic.id(), List.of(row(2, -1, -1, 0))),
            () -> access.metadata.removePartitions(topic.id(), 1),
            () -> access.metadata.updatePartition(topic.id(), row(0, 2, 1, 0), 0),
            () -> access.metadata.updatePartitions(List.of(new PartitionUpdate(topic.id(), row(0, 2, 1, 0), 0))),
            () -> access.metadata.alterConfigs("topic", topic.name(), Map.of("retention.ms", "1")),
            () -> access.metadata.alterConfigs("broker", "", Map.of("log.retention.ms", "77")),
            () -> access.metadata.releaseConfigs(topic.id()));
    }

    @Test
    void aControllerThatWasReplacedChangesNothing() {
        long first = takeControl(a, startBroker(a, 1));
        TopicRow topic = topic(Map.of());
        a.metadata.createTopic(topic);
        TopicRow deleted = topic(Map.of());
        a.metadata.createTopic(deleted);
        a.metadata.deleteTopic(deleted.id());
        assertThat(takeControl(b, startBroker(b, 2))).isGreaterThan(first);
        Changes before = b.metadata.changesSince(0);
        for (ThrowingCallable change : allKindsOfChanges(a, topic, deleted)) {
            assertThatThrownBy(change).isInstanceOf(NotControllerException.class);
        }
        assertThat(b.metadata.changesSince(0)).isEqualTo(before);
        b.metadata.deleteTopic(topic.id());
        assertThat(b.metadata.changesSince(before.changes()).gone()).containsExactly(topic.id());
    }

    @Test
    void changeNumbersContinueAboveThoseSeenByBrokers() {
        Member one = startBroker(a, 1);
        long epoch = takeControl(a, one);
        assertThat(a.metadata.lastChange()).isZero();
        a.metadata.createTopic(topic(Map.of()));
        long before = lastChange(b);
        assertThat(a.metadata.lastChange()).isEqualTo(before);

        // As after a restore from a backup: move the change number and the controller epoch past the values that brokers have already seen.
        a.metadata.countAbove(before + 50, epoch + 7);

        Changes all = b.metadata.changesSince(before);
        assertThat(all.changes()).isGreaterThan(before + 50);
        assertThat(all.whole()).as("the lost changes are unknown").isTrue();
        assertThat(b.metadata.changesSince(all.changes() + 3).changes()).as("lower than the requested change number").isEqualTo(all.changes());
        assertThatThrownBy(() -> a.metadata.createTopic(topic(Map.of()))).isInstanceOf(NotControllerException.class);
        assertThat(takeControl(a, one)).isGreaterThan(epoch + 7);
        TopicRow next = topic(Map.of());
        a.metadata.createTopic(next);
        assertThat(b.metadata.changesSince(all.changes()).topics()).containsExactly(next);
    }

    @Test
    void aBrokerThatIsNotTheControllerCannotWrite() {
        TopicRow topic = topic(Map.of());
        a.metadata.createTopic(topic);
        Changes before = b.metadata.changesSince(0);
        b.metadata.decideAs(-1); // -1: this broker is not the controller
        for (ThrowingCallable change : allKindsOfChanges(b, topic, topic)) {
            assertThatThrownBy(change).isInstanceOf(NotControllerException.class).hasMessage("This broker is not the controller");
        }
        assertThat(b.metadata.changesSince(0)).isEqualTo(before);
        assertThat(b.metadata.allocateProducerIds(0, 10)).as("any broker may allocate producer ids").isPositive();
        b.metadata.decideAs(0); // 0: a standalone broker, whose writes are not checked
        b.metadata.deleteTopic(topic.id());
    }

    @Test
    void aNewBrokerIdHasNeverBeenUsed() {
        int first = a.members.allocateBrokerId();
        assertThat(first).isPositive();
        int second = b.members.allocateBrokerId();
        assertThat(second).as("reserved though it has not started").isGreaterThan(first);
        int started = second + 5;
        a.metadata.newIncarnation(started, 0);
        assertThat(b.members.allocateBrokerId()).isGreaterThan(started);
        int assigned = started + 10;
        Uuid id = Uuid.randomUuid();
        a.metadata.createTopic(new TopicRow(id, "t-" + id, false, false, List.of(new PartitionRow(0, 1, 0, List.of(1, assigned), List.of(1), 0)),
                Map.of()));
        assertThat(b.members.allocateBrokerId()).as("used by a release that did not register").isGreaterThan(assigned);
    }

    @Test
    void exactlyOneCompetingBrokerBecomesTheController() throws Exception {
        int brokers = 3;
        List<StoreConnection> accesses = new ArrayList<>(List.of(a, b, connect()));
        ExecutorService threads = Executors.newFixedThreadPool(brokers);
        try {
            for (int round = 0; round < 10; round++) {
                CyclicBarrier barrier = new CyclicBarrier(brokers);
                List<Future<Long>> epochs = new ArrayList<>();
                for (int i = 0; i < brokers; i++) {
                    StoreConnection access = accesses.get(i);
                    Member member = startBroker(access, i + 1);
                    epochs.add(threads.submit(() -> {
                        long seen = access.members.heartbeat(member.id(), member.incarnation()).controllerEpoch();
                        barrier.await();
                        return access.members.takeControl(member.id(), member.incarnation(), seen);
                    }));
                }
                List<Long> results = new ArrayList<>();
                for (Future<Long> epoch : epochs) {
                    results.add(epoch.get());
                }
                assertThat(results).filteredOn(epoch -> epoch > 0).hasSize(1);
                int controller = results.indexOf(Collections.max(results)) + 1;
                ClusterView view = a.members.heartbeat(99, startBroker(a, 99).incarnation());
                assertThat(view.controller()).isEqualTo(controller);
                assertThat(view.controllerEpoch()).isEqualTo(Collections.max(results));
            }
        } finally {
            threads.shutdownNow();
        }
    }

    @Test
    void membersSeeEachOther() {
        Member one = startBroker(a, 1);
        Member two = startBroker(b, 2);
        List<Address> addresses = List.of(new Address("PLAINTEXT", "one.example", 9092), new Address("SASL_SSL", "::1", 9093));
        BrokerSecurity security = new BrokerSecurity("0123abcd", "SASL_SSL", true, false);
        a.members.register(new Member(1, one.incarnation(), 0, Member.State.ACTIVE, addresses, "rack, \"1\"", LEVEL, security));
        Member seen = registered(b.members.heartbeat(2, two.incarnation()), 1);
        assertThat(seen).usingRecursiveComparison().ignoringFields("heartbeats")
            .isEqualTo(new Member(1, one.incarnation(), 0, Member.State.ACTIVE, addresses, "rack, \"1\"", LEVEL, security));
        assertThat(a.members.view()).as("without a heartbeat").isEqualTo(a.members.view());
        assertThat(registered(a.members.view(), 1)).isEqualTo(seen);
        a.members.heartbeat(1, one.incarnation());
        ClusterView after = b.members.heartbeat(2, two.incarnation());
        assertThat(registered(after, 1).heartbeats()).isGreaterThan(seen.heartbeats());
        assertThat(after.members()).extracting(Member::id).isSorted().contains(1, 2);
        assertThat(registered(after, 2).rack()).isNull();
        assertThat(registered(after, 2).addresses()).isEmpty();
    }

    @Test
    void featureLevelRisesOnlyWithoutOlderBrokersAndThenRefusesThem() {
        Member one = startBroker(a, 1);
        assertThat(a.members.view().level()).isPositive();
        Member old = new Member(61, b.metadata.newIncarnation(61, 0), 0, Member.State.ACTIVE, List.of(), null, LEVEL - 1);
        b.members.register(old);
        a.members.raiseLevel(LEVEL, Set.of());
        assertThat(a.members.heartbeat(1, one.incarnation()).level()).as("the older broker is live").isLessThan(LEVEL);
        a.members.raiseLevel(LEVEL, Set.of(old.incarnation()));
        assertThat(a.members.heartbeat(1, one.incarnation()).level()).isEqualTo(LEVEL);
        assertThat(b.members.view().level()).isEqualTo(LEVEL);
        assertThatThrownBy(() -> b.members.heartbeat(61, old.incarnation())).isInstanceOf(StaleBrokerEpochException.class);
        assertThatThrownBy(() -> b.members.register(old)).isInstanceOf(UnsupportedVersionException.class);
        a.members.raiseLevel(LEVEL - 1, Set.of());
        assertThat(a.members.view().level()).as("the level never decreases").isEqualTo(LEVEL);
    }

    @Test
    void unregisteringRequiresTheCurrentIncarnationAndNoReplicas() {
        Member holder = startBroker(a, 71);
        Uuid id = Uuid.randomUuid();
        a.metadata.createTopic(new TopicRow(id, "t-" + id, false, false,
                List.of(new PartitionRow(0, -1, -1, List.of(71), List.of(71), 0)), Map.of()));
        assertThat(b.members.unregister(71, holder.incarnation())).isFalse();
        Member earlier = startBroker(a, 72);
        Member later = startBroker(a, 72);
        assertThat(b.members.unregister(72, earlier.incarnation())).isFalse();
        assertThat(b.members.unregister(72, later.incarnation())).isTrue();
        assertThat(a.members.view().members()).extracting(Member::id).contains(71).doesNotContain(72);
        assertThat(a.members.allocateBrokerId()).as("the id is not reused").isGreaterThan(72);
    }

    @Test
    void aNewIncarnationFencesThePreviousOne() {
        Member first = startBroker(a, 1);
        long epoch = takeControl(a, first);
        Member second = startBroker(b, 1);
        assertThatThrownBy(() -> a.members.heartbeat(1, first.incarnation())).isInstanceOf(StaleBrokerEpochException.class);
        assertThatThrownBy(() -> a.members.register(first)).isInstanceOf(StaleBrokerEpochException.class);
        assertThatThrownBy(() -> a.members.takeControl(1, first.incarnation(), epoch)).isInstanceOf(StaleBrokerEpochException.class);
        ClusterView view = b.members.heartbeat(1, second.incarnation());
        assertThat(view.controller()).as("the controller role is not inherited").isEqualTo(-1);
        assertThat(takeControl(b, second)).isGreaterThan(epoch);
        a.members.resign(1, first.incarnation());
        assertThat(b.members.heartbeat(1, second.incarnation()).controller()).isEqualTo(1);
        b.members.resign(1, second.incarnation());
        assertThat(b.members.heartbeat(1, second.incarnation()).controller()).isEqualTo(-1);
    }

    @Test
    void allBrokersGetTheSameSecret() {
        byte[] secret = a.members.secret();
        assertThat(secret).hasSizeGreaterThanOrEqualTo(32);
        assertThat(b.members.secret()).isEqualTo(secret);
    }

    /** Reads the store incrementally, as a broker does. */
    private static final class Reader {
        private final Map<Uuid, TopicRow> topics = new HashMap<>();
        private final Set<Uuid> partiallyRead = new HashSet<>();
        private long position;

        void read(StoreConnection access) {
            Changes changes = access.metadata.changesSince(position);
            assertThat(changes.changes()).isGreaterThanOrEqualTo(position);
            if (changes.whole()) {
                topics.clear();
            }
            changes.topics().forEach(topic -> {
                topics.put(topic.id(), topic);
                // The writers create two partitions and always set configs a and b to the same value in one change.
                if (topic.partitions().size() < 2 || !topic.configs().containsKey("a") || !topic.configs().get("a")
                        .equals(topic.configs().get("b"))) {
                    partiallyRead.add(topic.id());
                }
            });
            changes.gone().forEach(topics::remove);
            position = changes.changes();
        }
    }

    @Test
    void aReaderMissesNoChangeOfConcurrentWriters() throws Exception {
        int writers = 3;
        int rounds = 15;
        ExecutorService threads = Executors.newFixedThreadPool(writers);
        Reader reader = new Reader();
        StoreConnection reading = connect();
        try {
            Set<Uuid> earlier = new HashSet<>(reading.metadata.load().topics().stream().map(TopicRow::id).toList());
            reader.position = lastChange(reading);
            List<Future<Void>> writing = new ArrayList<>();
            for (int i = 0; i < writers; i++) {
                StoreConnection access = connect();
                writing.add(threads.submit((Callable<Void>) () -> {
                    for (int round = 0; round < rounds; round++) {
                        TopicRow topic = topic(Map.of("a", "0", "b", "0"));
                        access.metadata.createTopic(topic);
                        access.metadata.alterConfigs("topic", topic.name(), Map.of("a", "1", "b", "1"));
                        if (round % 3 == 0) {
                            access.metadata.deleteTopic(topic.id());
                        } else {
                            access.metadata.updatePartition(topic.id(), row(1, 1, round, 0), 0);
                        }
                    }
                    return null;
                }));
            }
            while (!writing.stream().allMatch(Future::isDone)) {
                reader.read(reading);
            }
            for (Future<Void> writer : writing) {
                writer.get();
            }
            reader.read(reading);
            assertThat(reader.topics.values()).containsExactlyInAnyOrderElementsOf(
                reading.metadata.load().topics().stream().filter(topic -> !earlier.contains(topic.id())).toList()).hasSize(writers * rounds * 2 / 3);
            assertThat(reader.partiallyRead).as("topics with a partially visible change").isEmpty();
        } finally {
            threads.shutdownNow();
        }
    }
}
