package org.milena.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.common.errors.StaleBrokerEpochException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.junit.jupiter.api.Test;
import org.milena.broker.group.SimWorld;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.metadata.MetadataImage.Address;

/** Two brokers that beat in one store. */
class MembershipTest {

    private final SimWorld world = new SimWorld();
    private final InMemoryMetadataStore store = new InMemoryMetadataStore();
    private final Broker first = new Broker(1);
    private final Broker second = new Broker(2);

    /** One start, and what it has seen last. */
    private final class Broker implements Membership.Part {
        private final InMemoryMetadataStore own = store.forAnother();
        private final Membership membership;
        private Map<Integer, Member> living = Map.of();
        private long decidesAs;
        private long ended;

        private int level;

        private Broker(int id) {
            this(id, id, 1);
        }

        private Broker(int id, long incarnation, int level) {
            own.register(new Member(id, incarnation, 0, Member.State.ACTIVE, List.of(new Address("PLAINTEXT", "node-" + id, 9092)), null, level));
            membership = new Membership(own, id, incarnation, world, this);
        }

        @Override
        public void play(ClusterView view, Map<Integer, Member> seen, long decideAs) {
            living = seen;
            decidesAs = decideAs;
            level = view.level();
        }

        @Override
        public long endedEpoch() {
            return ended;
        }
    }

    private void beat(long ms, Broker... brokers) {
        for (long passed = 0; passed < ms; passed += Membership.INTERVAL_MS) {
            world.advance(Membership.INTERVAL_MS);
            for (Broker broker : brokers) {
                broker.membership.beat();
            }
        }
    }

    @Test
    void oneOfThemDecides() {
        beat(2_000, first, second);
        assertThat(first.decidesAs).isPositive();
        assertThat(second.decidesAs).isZero();
        assertThat(second.living).containsOnlyKeys(1, 2);
    }

    @Test
    void whoseBeatsStandStillIsMissedAndReplaced() {
        beat(2_000, first, second);
        long before = first.decidesAs;
        beat(Membership.SESSION_MS, second);
        assertThat(second.living).as("it may only be slow").containsKey(1);
        beat(1_000, second);
        assertThat(second.living).containsOnlyKeys(2);
        assertThat(second.decidesAs).isGreaterThan(before);
        first.membership.beat();
        assertThat(first.decidesAs).as("it sees that it was replaced").isZero();
    }

    @Test
    void aRemovedBrokerIsNotListedUntilItRegistersAgain() {
        beat(2_000, first, second);
        assertThat(store.unregister(2, 2)).isTrue();
        first.membership.removed(2);
        assertThat(listed(first.membership)).containsExactly(1);
        beat(1_000, first);
        assertThat(listed(first.membership)).containsExactly(1);
        beat(1_000, new Broker(2, 3, 1), first);
        assertThat(listed(first.membership)).containsExactly(1, 2);
    }

    @Test
    void aBeatThatIsUnderWayDoesNotListARemovedBrokerAgain() {
        AtomicReference<Membership> remover = new AtomicReference<>();
        MemberStore overtaken = (MemberStore) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {MemberStore.class},
                (proxy, method, arguments) -> {
                    Object answer = method.invoke(first.own, arguments);
                    if (method.getName().equals("beat")) {
                        assertThat(store.unregister(2, 2)).isTrue();
                        remover.get().removed(2);
                    }
                    return answer;
                });
        remover.set(new Membership(overtaken, 1, 1, world, first));
        remover.get().beat();
        assertThat(listed(remover.get())).containsExactly(1);
    }

    private static List<Integer> listed(Membership membership) {
        return membership.members().stream().map(seen -> seen.member().id()).toList();
    }

    @Test
    void aControllerThatGivesUpItsEpochBeginsAnother() {
        beat(2_000, first, second);
        long before = first.decidesAs;
        first.ended = before;
        beat(1_000, first, second);
        assertThat(first.decidesAs).isEqualTo(before + 1);
        assertThat(second.decidesAs).isZero();
    }

    @Test
    void nobodyIsMissedForTimeInWhichNobodyCouldBeat() {
        beat(2_000, first, second);
        long before = first.decidesAs;
        world.advance(600_000); // the database is away
        second.membership.beat();
        assertThat(second.living).containsOnlyKeys(1, 2);
        first.membership.beat();
        assertThat(first.decidesAs).isEqualTo(before);
    }

    @Test
    void aRefusedConnectionIsAsGoodAsManyMissingBeats() {
        beat(2_000, first, second);
        second.membership.refused(1);
        second.membership.beat();
        assertThat(second.living).containsOnlyKeys(2);
        assertThat(second.decidesAs).isPositive();
        beat(1_000, first, second);
        assertThat(second.living).as("it lives all the same").containsOnlyKeys(1, 2);
    }

    @Test
    void whatIsNewBeginsWhenAllHaveItAndThenNobodyOlderJoins() {
        Broker upgraded = new Broker(2, 12, 2);
        beat(2 * Membership.SETTLED_MS, first, upgraded);
        assertThat(upgraded.level).as("beside an older one").isEqualTo(1);
        Broker last = new Broker(1, 13, 2);
        beat(Membership.SETTLED_MS - 1_000, upgraded, last);
        assertThat(last.level).as("somebody has just come").isEqualTo(1);
        beat(2_000, upgraded, last);
        assertThat(last.level).isEqualTo(2);
        assertThat(upgraded.level).isEqualTo(2);
        assertThatThrownBy(() -> new Broker(3)).isInstanceOf(UnsupportedVersionException.class).hasMessage("This release is too old to join the "
                + "cluster: the cluster uses feature level 2, and this release supports level 1. Install the release that the other brokers run");
    }

    @Test
    void anOlderOneThatIsGoneDoesNotHoldTheOthersUpAndStaysAway() {
        Broker upgraded = new Broker(2, 12, 2);
        beat(2_000, first, upgraded);
        beat(Membership.SESSION_MS + Membership.SETTLED_MS + 2_000, upgraded);
        assertThat(upgraded.level).isEqualTo(2);
        assertThatThrownBy(first.membership::beat).as("it only hung").isInstanceOf(StaleBrokerEpochException.class);
    }

    @Test
    void aLaterStartEndsTheOneBefore() {
        beat(1_000, first);
        store.register(new Member(1, 9, 0, Member.State.STARTING, List.of(), null, 1));
        assertThatThrownBy(first.membership::beat).isInstanceOf(StaleBrokerEpochException.class);
    }
}
