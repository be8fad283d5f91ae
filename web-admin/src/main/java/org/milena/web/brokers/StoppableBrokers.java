package org.milena.web.brokers;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import org.milena.broker.api.BrokerStatus;
import org.milena.broker.api.BrokerStatus.Check;
import org.milena.broker.api.StopCheck;
import org.milena.web.health.StopQuery;

/** Whether each running broker of a cluster can be stopped now. */
@Named
@RequestScoped
public class StoppableBrokers {

    @Inject
    private MembersPage members;

    private Map<Integer, CompletionStage<Map<String, Check>>> answers;

    /** Empty for a single broker. All are asked at once, so that they share one probe of the cluster. */
    public List<Integer> getIds() {
        if (answers == null) {
            answers = new HashMap<>();
            BrokerStatus.current().stopCheck().filter(check -> members.getMembers().size() > 1).ifPresent(this::askAll);
        }
        return answers.keySet().stream().sorted().toList();
    }

    private void askAll(StopCheck check) {
        for (int broker : members.runningIds()) {
            answers.put(broker, check.check(OptionalInt.of(broker), Set.of()));
        }
    }

    /** Empty if the broker can be stopped. The reasons name topics, so a user with name limits must not see them. */
    public List<String> reasons(int broker) {
        return StopQuery.reasons(answers.get(broker).toCompletableFuture().join());
    }
}
