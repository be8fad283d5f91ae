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

/** What several brokers rely on that share a store, whichever it is. The store may hold what other tests have left. */
public abstract class SharedStoreContract {

    /** One broker's way to the store. */
    public record Access(MetadataStore metadata, MemberStore members) {
    }

    /** One more broker's way to the same store. */
    protected abstract Access access();

    /** Of all members: the tests share a store, and it may have been raised to this. */
    protected static final int LEVEL = 9;

    private Access a;
    private Access b;

    @BeforeEach
    void open() {
        a = access();
        b = access();
        a.metadata.clusterId("cluster");
    }

    private static PartitionRow row(int index, int leader, int epoch, long version) {
        return new PartitionRow(index, leader, epoch, List.of(1, 2), List.of(1), version);
    }

    private static TopicRow topic(Map<String, String> configs) {
        Uuid id = Uuid.randomUuid();
        return new TopicRow(id, "t-" + id, false, false, List.of(row(0, 1, 0, 0), row(1, -1, -1, 0)), configs);
    }

    private static long now(Access access) {
        return access.metadata.changesSince(0).changes();
    }

    /** Registers another start of the broker. */
    private static Member start(Access access, int id) {
        Member member = new Member(id, access.metadata.newIncarnation(id, 0), 0, Member.State.STARTING, List.of(), null, LEVEL);
        access.members.register(member);
        return member;
    }

    private static Member registered(ClusterView view, int id) {
        return view.members().stream().filter(member -> member.id() == id).findFirst().orElseThrow();
    }

    @Test
    void eachChangeOfATopicTellsItWhole() {
        TopicRow other = topic(Map.of());
        a.metadata.createTopic(other);
        long before = now(b);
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
        long told = created.changes();
        for (Runnable change : changes) {
            change.run();
            Changes next = b.metadata.changesSince(told);
            assertThat(next.changes()).isGreaterThan(told);
            assertThat(next.topics()).isEqualTo(a.metadata.load().topics().stream().filter(row -> row.id().equals(topic.id())).toList()).hasSize(1);
            told = next.changes();
        }
        assertThat(b.metadata.changesSince(told)).isEqualTo(new Changes(told, false, List.of(), Set.of(), null, a.metadata.load().deleted()));
    }

    @Test
    void aFollowerReadsOnlyTheAclsThatHaveChanged() {
        a.metadata.createTopic(topic(Map.of())); // the first read of an empty store is a complete one
        List<String> keys = List.of(UUID.randomUUID().toString(), UUID.randomUUID().toString());
        Acl acl = Acl.allow("User:app", Acl.Operation.READ, Acl.ResourceType.TOPIC, Acl.PatternType.LITERAL, "orders");
        for (String value : new String[] {StoredAcl.encode(acl), null}) {
            for (String key : keys) {
                long told = now(b);
                Map<String, String> change = Collections.singletonMap(key, value);
                a.metadata.alterConfigs(AclMetadata.TYPE, AclMetadata.NAME, change);
                Changes next = b.metadata.changesSince(told);
                assertThat(next.settings()).isNull();
                assertThat(next.acls()).isEqualTo(change);
            }
        }
    }

    @Test
    void aPartitionsVersionGrowsAlsoWhereNothingElseDoes() {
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
    void whoIsEligibleAndWhatIsBeingReassignedIsKeptBesideWhoIsInSync() {
        TopicRow topic = topic(Map.of());
        a.metadata.createTopic(topic);
        List<List<Integer>> both = List.of(List.of(), List.of(2), List.of(3, 1), List.of(2));
        for (int version = 0; version < both.size() - 1; version++) {
            PartitionRow next = new PartitionRow(0, -1, 1, List.of(1, 2, 3), both.get(version), both.get(version + 1), version + 1,
                new Reassignment(both.get(version + 1), both.get(version)));
            assertThat(a.metadata.updatePartition(topic.id(), next, version)).isTrue();
            assertThat(b.metadata.changesSince(0).topics()).filteredOn(row -> row.id().equals(topic.id()))
                .allSatisfy(row -> assertThat(row.partitions().get(0)).isEqualTo(next)).hasSize(1);
        }
    }

    @Test
    void whatChangedNothingIsNoChange() {
        TopicRow topic = topic(Map.of());
        a.metadata.createTopic(topic);
        long before = now(b);
        assertThat(a.metadata.updatePartition(topic.id(), row(0, 2, 1, 0), 7)).isFalse();
        assertThat(a.metadata.updatePartition(topic.id(), row(9, 2, 1, 0), 0)).isFalse();
        assertThat(a.metadata.updatePartitions(List.of(new PartitionUpdate(topic.id(), row(0, 2, 1, 0), 0),
            new PartitionUpdate(topic.id(), row(1, 2, 1, 0), 7)))).isFalse();
        assertThatThrownBy(() -> a.metadata.createTopic(new TopicRow(Uuid.randomUuid(), topic.name(), false, false, List.of(), Map.of())));
        a.metadata.deleteTopic(Uuid.randomUuid());
        assertThat(now(b)).isEqualTo(before);
    }

    @Test
    void aDeletedTopicIsGoneAlsoWhenItsLogsAreForgotten() {
        TopicRow topic = topic(Map.of("retention.ms", "1"));
        a.metadata.createTopic(topic);
        long before = now(b);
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
        assertThat(b.metadata.changesSince(before).gone()).as("to one that was not there").containsExactly(topic.id());
        TopicRow again = new TopicRow(Uuid.randomUuid(), topic.name(), false, false, List.of(), Map.of());
        a.metadata.createTopic(again);
        assertThat(b.metadata.changesSince(before).topics()).containsExactly(again);
    }

    @Test
    void settingsAreToldAllWhenOneHasChanged() {
        a.metadata.alterConfigs("broker", "", Map.of("log.retention.ms", "1"));
        long before = now(b);
        a.metadata.alterConfigs("group", "g", Map.of("consumer.session.timeout.ms", "50000"));
        Changes changed = b.metadata.changesSince(before);
        assertThat(changed.topics()).isEmpty();
        assertThat(changed.settings()).isEqualTo(b.metadata.changesSince(0).settings());
        assertThat(changed.settings().get("broker")).containsEntry("", Map.of("log.retention.ms", "1"));
        assertThat(changed.settings().get("group")).containsEntry("g", Map.of("consumer.session.timeout.ms", "50000"));
        assertThat(b.metadata.changesSince(changed.changes()).settings()).isNull();
    }

    private static long takeControl(Access access, Member member) {
        long epoch = access.members.takeControl(member.id(), member.incarnation(), access.members.beat(member.id(), member.incarnation())
                .controllerEpoch());
        access.metadata.decideAs(epoch);
        return epoch;
    }

    /** One of each kind. */
    private static List<ThrowingCallable> changes(Access by, TopicRow topic, TopicRow deleted) {
        return List.of(
            () -> by.metadata.createTopic(topic(Map.of())),
            () -> by.metadata.deleteTopic(topic.id()),
            () -> by.metadata.forgetDeleted(List.of(deleted.id())),
            () -> by.metadata.addPartitions(topic.id(), List.of(row(2, -1, -1, 0))),
            () -> by.metadata.removePartitions(topic.id(), 1),
            () -> by.metadata.updatePartition(topic.id(), row(0, 2, 1, 0), 0),
            () -> by.metadata.updatePartitions(List.of(new PartitionUpdate(topic.id(), row(0, 2, 1, 0), 0))),
            () -> by.metadata.alterConfigs("topic", topic.name(), Map.of("retention.ms", "1")),
            () -> by.metadata.alterConfigs("broker", "", Map.of("log.retention.ms", "77")),
            () -> by.metadata.releaseConfigs(topic.id()));
    }

    @Test
    void aControllerThatWasReplacedChangesNothing() {
        long first = takeControl(a, start(a, 1));
        TopicRow topic = topic(Map.of());
        a.metadata.createTopic(topic);
        TopicRow deleted = topic(Map.of());
        a.metadata.createTopic(deleted);
        a.metadata.deleteTopic(deleted.id());
        assertThat(takeControl(b, start(b, 2))).isGreaterThan(first);
        Changes before = b.metadata.changesSince(0);
        for (ThrowingCallable change : changes(a, topic, deleted)) {
            assertThatThrownBy(change).isInstanceOf(NotControllerException.class);
        }
        assertThat(b.metadata.changesSince(0)).isEqualTo(before);
        b.metadata.deleteTopic(topic.id());
        assertThat(b.metadata.changesSince(before.changes()).gone()).containsExactly(topic.id());
    }

    @Test
    void countingGoesOnAboveWhatBrokersHaveSeen() {
        Member one = start(a, 1);
        long epoch = takeControl(a, one);
        assertThat(a.metadata.lastChange()).isZero();
        a.metadata.createTopic(topic(Map.of()));
        long before = now(b);
        assertThat(a.metadata.lastChange()).isEqualTo(before);

        a.metadata.countAbove(before + 50, epoch + 7);

        Changes all = b.metadata.changesSince(before);
        assertThat(all.changes()).isGreaterThan(before + 50);
        assertThat(all.whole()).as("nobody knows what was forgotten").isTrue();
        assertThat(b.metadata.changesSince(all.changes() + 3).changes()).as("fewer than were asked with").isEqualTo(all.changes());
        assertThatThrownBy(() -> a.metadata.createTopic(topic(Map.of()))).isInstanceOf(NotControllerException.class);
        assertThat(takeControl(a, one)).isGreaterThan(epoch + 7);
        TopicRow next = topic(Map.of());
        a.metadata.createTopic(next);
        assertThat(b.metadata.changesSince(all.changes()).topics()).containsExactly(next);
    }

    @Test
    void whoDecidesNothingChangesNothing() {
        TopicRow topic = topic(Map.of());
        a.metadata.createTopic(topic);
        Changes before = b.metadata.changesSince(0);
        b.metadata.decideAs(-1);
        for (ThrowingCallable change : changes(b, topic, topic)) {
            assertThatThrownBy(change).isInstanceOf(NotControllerException.class).hasMessage("This broker is not the controller");
        }
        assertThat(b.metadata.changesSince(0)).isEqualTo(before);
        assertThat(b.metadata.allocateProducerIds(0, 10)).as("ids are everybody's").isPositive();
        b.metadata.decideAs(0);
        b.metadata.deleteTopic(topic.id());
    }

    @Test
    void anIdIsHandedOutThatNobodyHasHad() {
        int first = a.members.newBroker();
        assertThat(first).isPositive();
        int second = b.members.newBroker();
        assertThat(second).as("reserved though it has not started").isGreaterThan(first);
        int started = second + 5;
        a.metadata.newIncarnation(started, 0);
        assertThat(b.members.newBroker()).isGreaterThan(started);
        int assigned = started + 10;
        Uuid id = Uuid.randomUuid();
        a.metadata.createTopic(new TopicRow(id, "t-" + id, false, false, List.of(new PartitionRow(0, 1, 0, List.of(1, assigned), List.of(1), 0)),
                Map.of()));
        assertThat(b.members.newBroker()).as("of a release that did not register").isGreaterThan(assigned);
    }

    @Test
    void oneOfManyBecomesTheController() throws Exception {
        int brokers = 3;
        List<Access> accesses = new ArrayList<>(List.of(a, b, access()));
        ExecutorService threads = Executors.newFixedThreadPool(brokers);
        try {
            for (int round = 0; round < 10; round++) {
                CyclicBarrier together = new CyclicBarrier(brokers);
                List<Future<Long>> epochs = new ArrayList<>();
                for (int i = 0; i < brokers; i++) {
                    Access access = accesses.get(i);
                    Member member = start(access, i + 1);
                    epochs.add(threads.submit(() -> {
                        long seen = access.members.beat(member.id(), member.incarnation()).controllerEpoch();
                        together.await();
                        return access.members.takeControl(member.id(), member.incarnation(), seen);
                    }));
                }
                List<Long> taken = new ArrayList<>();
                for (Future<Long> epoch : epochs) {
                    taken.add(epoch.get());
                }
                assertThat(taken).filteredOn(epoch -> epoch > 0).hasSize(1);
                int controller = taken.indexOf(Collections.max(taken)) + 1;
                ClusterView view = a.members.beat(99, start(a, 99).incarnation());
                assertThat(view.controller()).isEqualTo(controller);
                assertThat(view.controllerEpoch()).isEqualTo(Collections.max(taken));
            }
        } finally {
            threads.shutdownNow();
        }
    }

    @Test
    void membersSeeEachOther() {
        Member one = start(a, 1);
        Member two = start(b, 2);
        List<Address> addresses = List.of(new Address("PLAINTEXT", "one.example", 9092), new Address("SASL_SSL", "::1", 9093));
        BrokerSecurity security = new BrokerSecurity("0123abcd", "SASL_SSL", true, false);
        a.members.register(new Member(1, one.incarnation(), 0, Member.State.ACTIVE, addresses, "rack, \"1\"", LEVEL, security));
        Member seen = registered(b.members.beat(2, two.incarnation()), 1);
        assertThat(seen).usingRecursiveComparison().ignoringFields("beats")
            .isEqualTo(new Member(1, one.incarnation(), 0, Member.State.ACTIVE, addresses, "rack, \"1\"", LEVEL, security));
        assertThat(a.members.view()).as("without a beat").isEqualTo(a.members.view());
        assertThat(registered(a.members.view(), 1)).isEqualTo(seen);
        a.members.beat(1, one.incarnation());
        ClusterView after = b.members.beat(2, two.incarnation());
        assertThat(registered(after, 1).beats()).isGreaterThan(seen.beats());
        assertThat(after.members()).extracting(Member::id).isSorted().contains(1, 2);
        assertThat(registered(after, 2).rack()).isNull();
        assertThat(registered(after, 2).addresses()).isEmpty();
    }

    @Test
    void aLevelIsRaisedWhenNobodyWhoLivesIsBelowItAndThenNobodyBelowItJoins() {
        Member one = start(a, 1);
        assertThat(a.members.view().level()).isPositive();
        Member old = new Member(61, b.metadata.newIncarnation(61, 0), 0, Member.State.ACTIVE, List.of(), null, LEVEL - 1);
        b.members.register(old);
        a.members.raiseLevel(LEVEL, Set.of());
        assertThat(a.members.beat(1, one.incarnation()).level()).as("the older one lives").isLessThan(LEVEL);
        a.members.raiseLevel(LEVEL, Set.of(old.incarnation()));
        assertThat(a.members.beat(1, one.incarnation()).level()).isEqualTo(LEVEL);
        assertThat(b.members.view().level()).isEqualTo(LEVEL);
        assertThatThrownBy(() -> b.members.beat(61, old.incarnation())).isInstanceOf(StaleBrokerEpochException.class);
        assertThatThrownBy(() -> b.members.register(old)).isInstanceOf(UnsupportedVersionException.class);
        a.members.raiseLevel(LEVEL - 1, Set.of());
        assertThat(a.members.view().level()).as("it never falls").isEqualTo(LEVEL);
    }

    @Test
    void onlyTheStartThatWasSeenIsUnregisteredAndOnlyWithoutReplicas() {
        Member holder = start(a, 71);
        Uuid id = Uuid.randomUuid();
        a.metadata.createTopic(new TopicRow(id, "t-" + id, false, false,
                List.of(new PartitionRow(0, -1, -1, List.of(71), List.of(71), 0)), Map.of()));
        assertThat(b.members.unregister(71, holder.incarnation())).isFalse();
        Member earlier = start(a, 72);
        Member later = start(a, 72);
        assertThat(b.members.unregister(72, earlier.incarnation())).isFalse();
        assertThat(b.members.unregister(72, later.incarnation())).isTrue();
        assertThat(a.members.view().members()).extracting(Member::id).contains(71).doesNotContain(72);
        assertThat(a.members.newBroker()).as("its id is given to no other").isGreaterThan(72);
    }

    @Test
    void aLaterStartTakesThePlaceOfAnEarlierOne() {
        Member first = start(a, 1);
        long epoch = takeControl(a, first);
        Member second = start(b, 1);
        assertThatThrownBy(() -> a.members.beat(1, first.incarnation())).isInstanceOf(StaleBrokerEpochException.class);
        assertThatThrownBy(() -> a.members.register(first)).isInstanceOf(StaleBrokerEpochException.class);
        assertThatThrownBy(() -> a.members.takeControl(1, first.incarnation(), epoch)).isInstanceOf(StaleBrokerEpochException.class);
        ClusterView view = b.members.beat(1, second.incarnation());
        assertThat(view.controller()).as("what the first one was, the second is not").isEqualTo(-1);
        assertThat(takeControl(b, second)).isGreaterThan(epoch);
        a.members.resign(1, first.incarnation());
        assertThat(b.members.beat(1, second.incarnation()).controller()).isEqualTo(1);
        b.members.resign(1, second.incarnation());
        assertThat(b.members.beat(1, second.incarnation()).controller()).isEqualTo(-1);
    }

    @Test
    void theSecretIsOneForAll() {
        byte[] secret = a.members.secret();
        assertThat(secret).hasSizeGreaterThanOrEqualTo(32);
        assertThat(b.members.secret()).isEqualTo(secret);
    }

    /** Follows the store as a broker does. */
    private static final class Reader {
        private final Map<Uuid, TopicRow> topics = new HashMap<>();
        private final Set<Uuid> torn = new HashSet<>();
        private long told;

        void read(Access access) {
            Changes changes = access.metadata.changesSince(told);
            assertThat(changes.changes()).isGreaterThanOrEqualTo(told);
            if (changes.whole()) {
                topics.clear();
            }
            changes.topics().forEach(topic -> {
                topics.put(topic.id(), topic);
                if (topic.partitions().size() < 2 || !topic.configs().containsKey("a") || !topic.configs().get("a")
                        .equals(topic.configs().get("b"))) {
                    torn.add(topic.id());
                }
            });
            changes.gone().forEach(topics::remove);
            told = changes.changes();
        }
    }

    @Test
    void nothingIsMissedWhileOthersCommit() throws Exception {
        int writers = 3;
        int rounds = 15;
        ExecutorService threads = Executors.newFixedThreadPool(writers);
        Reader reader = new Reader();
        Access reading = access();
        try {
            Set<Uuid> earlier = new HashSet<>(reading.metadata.load().topics().stream().map(TopicRow::id).toList());
            reader.told = now(reading);
            List<Future<Void>> writing = new ArrayList<>();
            for (int i = 0; i < writers; i++) {
                Access access = access();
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
            assertThat(reader.torn).as("half of a change was told").isEmpty();
        } finally {
            threads.shutdownNow();
        }
    }
}
