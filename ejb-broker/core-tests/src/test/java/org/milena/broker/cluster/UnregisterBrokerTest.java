package org.milena.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.errors.BrokerIdNotRegisteredException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.api.operation.BrokerOperations.Member;
import org.milena.broker.api.operation.BrokerOperations.MemberState;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.testing.Wait;

/** Tests that Kafka's admin client can unregister a broker. */
class UnregisterBrokerTest {

    @Test
    void aBrokerCanBeUnregisteredOnceItHasStopped(@TempDir Path dir) throws Exception {
        try (Brokers brokers = new Brokers(dir); Admin admin = Admin.create(brokers.properties())) {
            assertThat(members(brokers.broker(1))).extracting(Member::state).containsOnly(MemberState.UP).hasSize(3);
            assertThatThrownBy(() -> unregister(admin)).hasCauseInstanceOf(InvalidRequestException.class).hasMessageContaining("Broker 3 is running");
            brokers.stop(3);
            Wait.until("all brokers see broker 3 stopped",
                    () -> brokers.runningBrokers().stream().allMatch(each -> members(each).get(2).state() == MemberState.STOPPED));
            unregister(admin);
            Wait.until("no broker lists broker 3", () -> brokers.runningBrokers().stream().allMatch(each -> members(each).size() == 2));
            assertThatThrownBy(() -> unregister(admin)).hasCauseInstanceOf(BrokerIdNotRegisteredException.class);
        }
    }

    private static void unregister(Admin admin) throws Exception {
        admin.unregisterBroker(3).all().get(Brokers.TIMEOUT_S, TimeUnit.SECONDS);
    }

    static List<Member> members(EmbeddedBroker broker) {
        return broker.broker().operations().brokers().members(new Caller("bean", Caller.Origin.APPLICATION, null)).toCompletableFuture().join();
    }
}
