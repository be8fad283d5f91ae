package org.milena.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.ref.Reference;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;
import org.junit.jupiter.api.Test;
import org.milena.testing.Wait;

/** A service stops while its broker still serves it, and starts again with the next broker. */
class LocalBrokerTest implements BrokerListener {

    private final AtomicReference<Broker> bound = new AtomicReference<>();
    private final List<Object> events = new CopyOnWriteArrayList<>();
    private final LocalBroker link = new LocalBroker(ServiceKind.SQL, bound::get, Optional::empty);

    @Override
    public void brokerStopping() {
        events.add("stopping with " + link.call("client", Map.of()).get("broker"));
    }

    @Override
    public void brokerRestarted() {
        events.add("restarted with " + link.call("client", Map.of()).get("broker"));
    }

    @Test
    void theServiceFollowsARedeployment() {
        try (link) {
            Broker first = new Broker("first", new ConcurrentHashMap<>());
            bound.set(first);
            link.notifying(this).register(URI.create("http://127.0.0.1/milena-sql"), Map::of);
            bound.set(null);
            ((Runnable) first.received().get("stop")).run();
            Reference.reachabilityFence(first);
            assertThatThrownBy(() -> link.call("client", Map.of())).isInstanceOf(BrokerUnavailableException.class);

            bound.set(new Broker("second", new ConcurrentHashMap<>()));
            Wait.untilAsserted("the restart", () -> assertThat(events).containsExactly("stopping with first", "restarted with second"));
        }
    }

    /** Keeps the arguments of all calls. */
    private record Broker(String name, Map<String, Object> received) implements BiFunction<String, Map<String, Object>, Map<String, Object>> {

        @Override
        public Map<String, Object> apply(String operation, Map<String, Object> arguments) {
            received.putAll(arguments);
            return Map.of("broker", name);
        }
    }
}
