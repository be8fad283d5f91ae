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
import org.milena.broker.testing.Logged;

/** Tests {@link Membership} with two brokers that send heartbeats to the same store. */
class MembershipTest {

    private final SimWorld world = new SimWorld();
    private final InMemoryMetadataStore store = new InMemoryMetadataStore();
    private final Broker first = new Broker(1);
    private final Broker second = new Broker(2);

    /** One incarnation of a broker, with the results of its last heartbeat. */
    private final class Broker implements Membership.Listener {
        private final InMemoryMetadataStore ownStore = store.forAnother();
        private final Membership membership;
        private Map<Integer, Member> liveBrokers = Map.of();
        private long controllerEpoch;
        private long resignedEpoch;

        private int level;

        private Broker(int id) {
            this(id, id, 1);
        }

        private Broker(int id, long incarnation, int level) {
            ownStore.register(new Member(id, incarnation, 0, Member.State.ACTIVE, List.of(new Address("PLAINTEXT", "node-" + id, 9092)),
                    null, level));
            membership = new Membership(ownStore, id, incarnation, Membership.MIN_SESSION_TIMEOUT_MS, world, this);
        }

        @Override
        public void onHeartbeat(ClusterView view, Map<Integer, Member> live, long ownControllerEpoch) {
            liveBrokers = live;
            controllerEpoch = ownControllerEpoch;
            level = view.level();
        }

        @Override
        public long resignedControllerEpoch() {
            return resignedEpoch;
        }
    }

    private void heartbeatFor(long ms, Broker... brokers) {
        for (long elapsed = 0; elapsed < ms; elapsed += Membership.HEARTBEAT_INTERVAL_MS) {
            world.advance(Membership.HEARTBEAT_INTERVAL_MS);
            for (Broker broker : brokers) {
                broker.membership.heartbeat();
            }
        }
    }

    @Test
    void exactlyOneBrokerBecomesTheController() {
        heartbeatFor(2_000, first, second);
        assertThat(first.controllerEpoch).isPositive();
        assertThat(second.controllerEpoch).isZero();
        assertThat(second.liveBrokers).containsOnlyKeys(1, 2);
    }

    @Test
    void aControllerWithoutHeartbeatsIsConsideredDeadAndReplaced() {
        heartbeatFor(2_000, first, second);
        long oldEpoch = first.controllerEpoch;
        heartbeatFor(Membership.MIN_SESSION_TIMEOUT_MS, second);
        assertThat(second.liveBrokers).as("the session has not expired yet").containsKey(1);
        heartbeatFor(1_000, second);
        assertThat(second.liveBrokers).containsOnlyKeys(2);
        assertThat(second.controllerEpoch).isGreaterThan(oldEpoch);
        first.membership.heartbeat();
        assertThat(first.controllerEpoch).as("the old controller sees that it was replaced").isZero();
    }

    @Test
    void anUnregisteredBrokerIsNotListedUntilItRegistersAgain() {
        heartbeatFor(2_000, first, second);
        assertThat(store.unregister(2, 2)).isTrue();
        first.membership.onUnregistered(2);
        assertThat(listed(first.membership)).containsExactly(1);
        heartbeatFor(1_000, first);
        assertThat(listed(first.membership)).containsExactly(1);
        heartbeatFor(1_000, new Broker(2, 3, 1), first);
        assertThat(listed(first.membership)).containsExactly(1, 2);
    }

    @Test
    void aConcurrentHeartbeatDoesNotListAnUnregisteredBrokerAgain() {
        AtomicReference<Membership> membership = new AtomicReference<>();
        MemberStore racingStore = (MemberStore) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {MemberStore.class},
                (proxy, method, arguments) -> {
                    Object result = method.invoke(first.ownStore, arguments);
                    if (method.getName().equals("heartbeat")) {
                        assertThat(store.unregister(2, 2)).isTrue();
                        membership.get().onUnregistered(2);
                    }
                    return result;
                });
        membership.set(new Membership(racingStore, 1, 1, Membership.MIN_SESSION_TIMEOUT_MS, world, first));
        membership.get().heartbeat();
        assertThat(listed(membership.get())).containsExactly(1);
    }

    private static List<Integer> listed(Membership membership) {
        return membership.members().stream().map(status -> status.member().id()).toList();
    }

    @Test
    void aControllerThatResignsItsEpochStartsTheNextOne() {
        heartbeatFor(2_000, first, second);
        long oldEpoch = first.controllerEpoch;
        first.resignedEpoch = oldEpoch;
        heartbeatFor(1_000, first, second);
        assertThat(first.controllerEpoch).isEqualTo(oldEpoch + 1);
        assertThat(second.controllerEpoch).isZero();
    }

    @Test
    void noSessionExpiresDuringADatabaseOutage() {
        heartbeatFor(2_000, first, second);
        long oldEpoch = first.controllerEpoch;
        world.advance(600_000); // No broker can send heartbeats while the database is down.
        second.membership.heartbeat();
        assertThat(second.liveBrokers).containsOnlyKeys(1, 2);
        first.membership.heartbeat();
        assertThat(first.controllerEpoch).isEqualTo(oldEpoch);
    }

    @Test
    void aBrokerThatRefusesAConnectionIsConsideredDeadAtOnce() {
        heartbeatFor(2_000, first, second);
        second.membership.onConnectionRefused(1);
        second.membership.heartbeat();
        assertThat(second.liveBrokers).containsOnlyKeys(2);
        assertThat(second.controllerEpoch).isPositive();
        heartbeatFor(1_000, first, second);
        assertThat(second.liveBrokers).as("its heartbeat has advanced again").containsOnlyKeys(1, 2);
    }

    @Test
    void theFeatureLevelRisesOnceAllBrokersSupportItAndOlderBrokersAreThenRejected() {
        Broker upgraded = new Broker(2, 12, 2);
        heartbeatFor(2 * Membership.LEVEL_RAISE_DELAY_MS, first, upgraded);
        assertThat(upgraded.level).as("an older broker is still running").isEqualTo(1);
        Broker last = new Broker(1, 13, 2);
        heartbeatFor(Membership.LEVEL_RAISE_DELAY_MS - 1_000, upgraded, last);
        assertThat(last.level).as("a broker has only just joined").isEqualTo(1);
        heartbeatFor(2_000, upgraded, last);
        assertThat(last.level).isEqualTo(2);
        assertThat(upgraded.level).isEqualTo(2);
        assertThatThrownBy(() -> new Broker(3)).isInstanceOf(UnsupportedVersionException.class).hasMessage("This release is too old to join the "
                + "cluster: the cluster uses feature level 2, and this release supports level 1. Install the release that the other brokers run");
    }

    @Test
    void aDeadOlderBrokerDoesNotBlockTheFeatureLevelAndIsFencedOnReturn() {
        Broker upgraded = new Broker(2, 12, 2);
        heartbeatFor(2_000, first, upgraded);
        heartbeatFor(Membership.MIN_SESSION_TIMEOUT_MS + Membership.LEVEL_RAISE_DELAY_MS + 2_000, upgraded);
        assertThat(upgraded.level).isEqualTo(2);
        assertThatThrownBy(first.membership::heartbeat).as("the older broker was only paused").isInstanceOf(StaleBrokerEpochException.class);
    }

    @Test
    void aFeatureLevelThatAnOlderBrokerHasJustPreventedIsNotLogged() {
        Broker upgraded = new Broker(2, 12, 2);
        new Broker(1, 13, 2);
        MemberStore racingStore = (MemberStore) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {MemberStore.class},
                (proxy, method, arguments) -> {
                    if (method.getName().equals("raiseLevel") && store.view().members().size() == 2) {
                        new Broker(3, 14, 1);
                    }
                    return method.invoke(upgraded.ownStore, arguments);
                });
        Membership membership = new Membership(racingStore, 2, 12, Membership.MIN_SESSION_TIMEOUT_MS, world, upgraded);
        try (Logged log = new Logged(Membership.class.getName())) {
            for (int i = 0; i < 1_000 && upgraded.level < 2; i++) { // The level rises once the older broker is considered dead.
                world.advance(Membership.HEARTBEAT_INTERVAL_MS);
                membership.heartbeat();
            }
            assertThat(upgraded.level).isEqualTo(2);
            assertThat(log.messages()).filteredOn(message -> message.startsWith("The cluster now uses feature level 2")).hasSize(1);
        }
    }

    @Test
    void aNewIncarnationFencesThePreviousOne() {
        heartbeatFor(1_000, first);
        store.register(new Member(1, 9, 0, Member.State.STARTING, List.of(), null, 1));
        assertThatThrownBy(first.membership::heartbeat).isInstanceOf(StaleBrokerEpochException.class);
    }
}
