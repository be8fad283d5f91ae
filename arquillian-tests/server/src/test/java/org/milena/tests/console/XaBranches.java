package org.milena.tests.console;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import javax.transaction.xa.Xid;
import org.milena.client.AcquiredRecord;
import org.milena.client.ClientConfig;
import org.milena.client.Cluster;
import org.milena.client.ConsumerConfig;
import org.milena.client.Endpoint;
import org.milena.client.PendingCommitReporter;
import org.milena.client.ResourceManager;
import org.milena.client.ServerProcess;
import org.milena.client.ShareConsumer;
import org.milena.client.ShareGroupConfigs;
import org.milena.client.ShareOptions;
import org.milena.client.SocketIo;
import org.milena.client.SplitTransaction;
import org.milena.connector.OutboundRecord;
import org.milena.testing.Wait;

/** Creates in-doubt XA branches, as an application server leaves them if it crashes between prepare and commit. */
final class XaBranches {

    private record TestXid(byte[] getGlobalTransactionId) implements Xid {

        @Override
        public int getFormatId() {
            return 7;
        }

        @Override
        public byte[] getBranchQualifier() {
            return new byte[] {1};
        }
    }

    private XaBranches() {
    }

    /** @param server the name of the crashed application server, which is also the branch's global transaction id */
    static void leaveInDoubt(String bootstrap, String server, String topic) throws Exception {
        ExecutorService thread = Executors.newSingleThreadExecutor();
        try (SocketIo sockets = new SocketIo(Endpoint.parse(bootstrap), thread);
             Cluster cluster = new Cluster(sockets, ClientConfig.DEFAULT)) {
            ResourceManager manager = new ResourceManager(new ServerProcess(server, "first"), "i");
            TestXid xid = new TestXid(server.getBytes(StandardCharsets.US_ASCII));
            manager.begin(cluster, xid, 60_000).send(List.of(OutboundRecord.to(topic).value("booked")));
            manager.prepare(cluster, xid);
        } finally {
            thread.shutdown();
        }
    }

    /** Reports a split transaction as a resource adapter does, and repeats the report until the condition holds. */
    static void reportSplit(String bootstrap, String server, SplitTransaction split, Callable<Boolean> arrived) throws Exception {
        ExecutorService thread = Executors.newSingleThreadExecutor();
        try (SocketIo sockets = new SocketIo(Endpoint.parse(bootstrap), thread);
             Cluster cluster = new Cluster(sockets, ClientConfig.DEFAULT)) {
            ResourceManager manager = new ResourceManager(new ServerProcess(server, "first"), "i");
            manager.report(cluster, split);
            Wait.until("the report has arrived", () -> {
                manager.settle(cluster);
                return arrived.call();
            });
        } finally {
            thread.shutdown();
        }
    }

    /** Returns a reporter that connects for each report, like that of a resource adapter whose pool is empty. */
    static PendingCommitReporter pendingCommitReporter(String bootstrap, String server) {
        return new PendingCommitReporter(server, action -> {
            ExecutorService thread = Executors.newSingleThreadExecutor();
            try (SocketIo sockets = new SocketIo(Endpoint.parse(bootstrap), thread);
                 Cluster cluster = new Cluster(sockets, ClientConfig.DEFAULT)) {
                action.accept(cluster);
            } finally {
                thread.shutdown();
            }
        });
    }

    /** Leaves a branch that has accepted the first record of a topic for a share group. The member then leaves the group. */
    static void leaveAcknowledgementInDoubt(String bootstrap, String server, String group, String topic) throws Exception {
        ExecutorService threads = Executors.newCachedThreadPool();
        try (SocketIo sockets = new SocketIo(Endpoint.parse(bootstrap), threads);
             Cluster cluster = new Cluster(sockets, ClientConfig.DEFAULT); Cluster fetching = new Cluster(sockets, ClientConfig.DEFAULT)) {
            ConsumerConfig config = ConsumerConfig.of(group, List.of(topic));
            ShareGroupConfigs groupConfigs = new ShareGroupConfigs(cluster, config, 2, topic + ".failed", ShareOptions.NONE);
            ShareConsumer member = new ShareConsumer(cluster, fetching, config, groupConfigs);
            AcquiredRecord first = Wait.forValue("a record", () -> member.poll(1, 100), records -> !records.isEmpty()).get(0);
            ResourceManager manager = new ResourceManager(new ServerProcess(server, "first"), "i");
            TestXid xid = new TestXid(server.getBytes(StandardCharsets.US_ASCII));
            manager.begin(cluster, xid, 60_000).acknowledge(List.of(first.lock()), 0);
            manager.prepare(cluster, xid);
            member.leave(60_000);
        } finally {
            threads.shutdown();
        }
    }
}
