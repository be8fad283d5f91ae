package org.milena.tests.streams;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.milena.testing.Wait;
import org.milena.testing.process.ExternalProcess;
import org.milena.tests.broker.Cluster;
import org.milena.tests.wire.RawClient;

/**
 * An exactly-once application with {@code group.protocol=streams} that starts before a rolling upgrade, and continues after it from the group and
 * the offsets that the previous release has stored. All brokers must be running when a method is called.
 */
public final class StreamsUpgradeCheck implements AutoCloseable {

    private static final String GROUP = "upgraded-wordcount";
    private static final String INPUT = GROUP + "-input";
    private static final String OUTPUT = GROUP + "-output";

    private final String bootstrap;
    private final int brokers;
    private final Path state;
    private final WordCountLoad load;

    /** @param state the application's state directory */
    public StreamsUpgradeCheck(String bootstrap, Admin admin, Path state) {
        this.bootstrap = bootstrap;
        this.brokers = bootstrap.split(",").length;
        this.state = state;
        Cluster.get(admin.createTopics(List.of(new NewTopic(INPUT, brokers, (short) brokers), new NewTopic(OUTPUT, brokers, (short) brokers))).all());
        load = new WordCountLoad(bootstrap, INPUT, OUTPUT);
    }

    /** Runs the application until it has counted some of its input. */
    public void writeState() {
        try (ExternalProcess application = start()) {
            load.awaitMore(application, 200);
        }
    }

    /** Sends each broker the heartbeat of an unknown member, which changes nothing. The coordinator must serve it. */
    public void assertGroupIsServed() {
        Wait.untilAsserted("the coordinator of " + GROUP, () -> assertThat(Stream.of(bootstrap.split(",")).map(StreamsUpgradeCheck::heartbeat))
                .containsOnly(Errors.UNKNOWN_MEMBER_ID, Errors.NOT_COORDINATOR));
    }

    /** Runs the application again. Over both runs, it must count each word exactly once. */
    public void assertApplicationContinues() throws InterruptedException {
        try (ExternalProcess application = start()) {
            load.awaitMore(application, 200);
            load.finish(application);
            load.assertExactCounts();
        }
    }

    private ExternalProcess start() {
        return StreamsTest.start(bootstrap, GROUP, state, INPUT, OUTPUT, "exactly_once_v2", "streams", "replication.factor=" + brokers);
    }

    private static Errors heartbeat(String address) {
        try (RawClient client = new RawClient(address)) {
            StreamsGroupHeartbeatResponseData response = client.send(
                    new StreamsGroupHeartbeatRequestData().setGroupId(GROUP).setMemberId("unknown").setMemberEpoch(1), 0);
            return Errors.forCode(response.errorCode());
        }
    }

    @Override
    public void close() throws InterruptedException {
        load.close();
    }
}
