package org.milena.broker.cluster;

import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.protocol.ApiMessage;
import org.milena.broker.config.RemoteStorageKeys;
import org.milena.broker.metadata.MetadataStore.PartitionRow;
import org.milena.broker.remote.RemoteLogStatus;
import org.milena.broker.remote.RemoteProblem;

/** Applies the manual's remedies to a {@link SimTieredTopic}, without waiting for their responses. */
final class SimTieredOperator {

    private static final Pattern CLAIM = Pattern.compile(Pattern.quote(RemoteStorageKeys.CLAIM) + "=(\\d+)");

    private final LongConsumer beforeDeletion;
    private final Runnable beforeUncleanElection;
    private final Consumer<String> counter;

    SimTieredOperator(LongConsumer beforeDeletion, Runnable beforeUncleanElection, Consumer<String> counter) {
        this.beforeDeletion = beforeDeletion;
        this.beforeUncleanElection = beforeUncleanElection;
        this.counter = counter;
    }

    void act(SimTieredTopic topic, PartitionRow state) {
        electIfOffline(topic, state);
        controller(topic).flatMap(node -> node.broker().remoteLogs().problem()).ifPresent(problem -> claimIfAsked(topic, problem.message()));
        SimNode leader = topic.leaderNode();
        Optional<RemoteProblem> problem = Optional.ofNullable(leader).flatMap(node -> node.broker().remoteLogs().status(topic.partition()))
                .map(RemoteLogStatus::problem);
        if (problem.filter(each -> each.kind() == RemoteProblem.Kind.DAMAGE && isLoss(each.message())).isPresent()) {
            long offset = topic.log().localStartOffset();
            beforeDeletion.accept(offset);
            counter.accept("deletions of lost records");
            leader.trace(() -> "DeleteRecords below " + offset + " for " + problem);
            leader.sendRequest(SimAdmin.deleteRecords(topic.partition(), offset));
        }
    }

    private void claimIfAsked(SimTieredTopic topic, String alert) {
        Matcher claim = CLAIM.matcher(alert);
        String wanted = claim.find() ? claim.group(1) : null;
        String current = controller(topic).orElseThrow().image().brokerConfigs().getOrDefault("", Map.of()).get(RemoteStorageKeys.CLAIM);
        if (alert.contains(RemoteStorageKeys.CLAIM) && !Objects.equals(wanted, current)) {
            send(topic, wanted == null ? "deletions of a used claim" : "claims",
                    SimAdmin.setting(ConfigResource.Type.BROKER, "", Collections.singletonMap(RemoteStorageKeys.CLAIM, wanted)));
        }
    }

    private static boolean isLoss(String message) {
        return Stream.of("no manifest", "is missing", "has disappeared", "is aborted in remote storage").anyMatch(message::contains);
    }

    void electIfOffline(SimTieredTopic topic, PartitionRow state) {
        Optional<SimNode> controller = controller(topic);
        if (controller.isPresent() && (state.leader() < 0 || controller.get().isStandalone && topic.leaderNode() == null)) {
            beforeUncleanElection.run();
            send(topic, "requests for an unclean election", SimAdmin.uncleanElection(topic.name()));
        }
    }

    private static Optional<SimNode> controller(SimTieredTopic topic) {
        return Optional.ofNullable(topic.cluster().node(topic.cluster().controllerId())).filter(SimNode::isResponsive);
    }

    private void send(SimTieredTopic topic, String event, ApiMessage request) {
        counter.accept(event);
        topic.cluster().trace(() -> "operator: " + request);
        controller(topic).orElseThrow().sendRequest(request);
    }
}
