package org.milena.tests.acceptance.steps;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.errors.ClusterAuthorizationException;
import org.milena.testing.Wait;
import org.milena.tests.acceptance.cluster.Administrator;
import org.milena.tests.acceptance.cluster.Cluster;
import org.milena.tests.acceptance.cluster.Server;
import org.milena.tests.acceptance.cluster.User;

/**
 * The console and the REST API of each server show the certificates, clients and denials of all brokers. During the outage they name the broker that
 * is missing, and no other broker can be stopped.
 */
public final class ClusterViewStep extends Step {

    private static final String CLUSTER = Administrator.API + "/cluster";
    private static final String STOPPABLE = "/milena/health/stoppable";

    private final String id = Cluster.unique("onlooker");
    private Admin client;

    public ClusterViewStep(Cluster cluster) {
        super(cluster);
    }

    @Override
    public void prepare() throws Exception {
        client = Admin.create(administrator().createUser("onlooker").clientConfig(Map.of("client.id", id)));
        closeLater(() -> client.close(Duration.ZERO));
    }

    /** DescribeLogDirs goes to the broker that it names, so the last broker denies it. */
    @Override
    public void assertDenial() throws Exception {
        Server first = cluster.servers().get(0);
        Wait.untilAsserted("the denial on " + first, () -> {
            assertThatThrownBy(this::describeLastBroker).hasCauseInstanceOf(ClusterAuthorizationException.class);
            assertThat(admin().get(first, Administrator.API + "/security/denials?q=" + id).get("items"))
                    .anySatisfy(denial -> assertThat(denial.get("brokers")).map(JsonNode::asInt).contains(Cluster.SIZE));
        });
        admin().awaitPage(first, "/milena/denials?q=" + id, "User:" + id, "broker " + Cluster.SIZE);
    }

    private void describeLastBroker() throws ExecutionException, InterruptedException {
        client.describeLogDirs(List.of(Cluster.SIZE)).allDescriptions().get();
    }

    @Override
    public void start() throws Exception {
        Server first = cluster.servers().get(0);
        assertComplete(first);
        Wait.untilAsserted("the client of the last broker", () -> {
            assertThatThrownBy(this::describeLastBroker).isInstanceOf(ExecutionException.class); // connects again if the connection was idle
            assertThat(admin().get(first, CLUSTER + "/connections?size=1000").get("items"))
                    .anyMatch(each -> each.get("clientId").asText().equals(id) && each.get("broker").asInt() == Cluster.SIZE);
        });
        admin().awaitPage(first, "/milena/brokers?q=" + id, id, "broker " + Cluster.SIZE, "Certificates", "all brokers");
    }

    @Override
    public void beforeKill(Server victim) {
        // The view keeps no state.
    }

    @Override
    public void duringOutage(Server victim) throws Exception {
        Server live = cluster.liveServer();
        Wait.untilAsserted(victim + " is missing", () -> assertThat(admin().get(live, CLUSTER + "/activity").get("missing"))
                .anyMatch(each -> each.get("broker").asInt() == victim.id() && each.get("reason").asText().equals("offline")));
        assertThat(admin().expect(live, "GET", STOPPABLE + "?accept=*", null, 503).body()).contains("would fall below min.insync.replicas");
        admin().expect(live, "GET", STOPPABLE + "?broker=none", null, 400);
        admin().awaitPage(live, "/milena/brokers", "Can be stopped now", "would fall below min.insync.replicas");
        for (String page : List.of("overview", "security", "transactions")) {
            admin().awaitPage(live, "/milena/" + page, "No data from offline broker " + victim.id());
        }
    }

    @Override
    public void verify(Server victim) throws Exception {
        assertComplete(victim);
        admin().awaitPage(victim, "/milena/overview", "The metadata database has no synchronous standby");
        admin().expect(victim, "GET", STOPPABLE + "?accept=*", null, 200);
    }

    private void assertComplete(Server server) {
        Wait.untilAsserted("all brokers on " + server, () -> {
            JsonNode activity = admin().get(server, CLUSTER + "/activity");
            assertThat(activity.get("missing")).isEmpty();
            assertThat(activity.get("items")).hasSize(Cluster.SIZE).allSatisfy(broker -> assertThat(broker.get("certificates")).hasSize(1));
        });
    }

    private User admin() {
        return administrator().user();
    }
}
