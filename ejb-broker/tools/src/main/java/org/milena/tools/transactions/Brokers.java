package org.milena.tools.transactions;

import static org.milena.tools.common.Connections.address;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.message.FindCoordinatorResponseData.Coordinator;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.FindCoordinatorRequest.CoordinatorType;
import org.milena.client.AdminConnection;
import org.milena.client.ClientException;
import org.milena.client.security.SecurityConfig;
import org.milena.protocol.message.OperateXaBranchesResponseData;
import org.milena.protocol.message.OperatorAction;
import org.milena.tools.common.Connections;
import org.milena.tools.common.HostPort;
import org.milena.tools.common.ToolException;
import org.milena.tools.transactions.OperatorMessages.Response;

/** Sends the tool's requests: a list to any broker, a change to the coordinator of the branch's transactional id. */
final class Brokers implements AutoCloseable {

    private static final short FIND_COORDINATOR_VERSION = 4;
    private static final long RETRY_BACKOFF_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final Connections connections;
    private final int timeoutMs;

    /** @param timeoutMs for each response, and for the retries of a request that a broker cannot serve yet */
    Brokers(List<HostPort> bootstrap, int timeoutMs, SecurityConfig security) {
        this.connections = new Connections(bootstrap, timeoutMs, security);
        this.timeoutMs = timeoutMs;
    }

    private interface Attempt<T> {
        /** Returns null to be retried. */
        T run() throws ClientException, ToolException;
    }

    /** All branches that wait for a transaction manager. */
    List<WaitingBranch> list() throws ToolException {
        try (AdminConnection broker = connections.any()) {
            return retry(broker, "list the branches: a transaction coordinator is loading, or a disk has failed", () -> {
                Response response = send(broker, OperatorAction.LIST);
                return response == null ? null : response.branches();
            });
        }
    }

    /** @return the XA result; never XAER_RMFAIL */
    int change(OperatorAction action, WaitingBranch branch) throws ToolException {
        try (AdminConnection broker = connections.open(coordinator(branch.transactionalId()))) {
            String what = action == OperatorAction.FORGET
                    ? "forget the branch: its transaction markers are still being written, or its partitions are offline"
                    : "confirm the outcome of the branch: its coordinator is loading, or a disk has failed. Run list later to see the outcome";
            return retry(broker, what, () -> {
                Response response = send(broker, action, branch);
                return response == null || response.codes().get(0) == XAException.XAER_RMFAIL ? null : response.codes().get(0);
            });
        }
    }

    private HostPort coordinator(String transactionalId) throws ToolException {
        FindCoordinatorRequestData request = new FindCoordinatorRequestData().setKeyType(CoordinatorType.TRANSACTION.id())
                .setCoordinatorKeys(List.of(transactionalId));
        try (AdminConnection broker = connections.any()) {
            return retry(broker, "find the coordinator of transactional id " + transactionalId, () -> {
                Coordinator found = ((FindCoordinatorResponseData) broker.call(ApiKeys.FIND_COORDINATOR, FIND_COORDINATOR_VERSION, request))
                        .coordinators().get(0);
                Errors error = Errors.forCode(found.errorCode());
                if (error != Errors.NONE && !(error.exception() instanceof RetriableException)) {
                    throw new ToolException(address(broker) + " could not find the coordinator of transactional id " + transactionalId + ": "
                            + error.message());
                }
                return error == Errors.NONE ? new HostPort(found.host(), found.port()) : null;
            });
        }
    }

    /** Returns null if the broker cannot serve the request yet. */
    private static Response send(AdminConnection broker, OperatorAction action, WaitingBranch... branches) throws ClientException, ToolException {
        Response response = OperatorMessages.response(action,
                broker.call(OperatorMessages.request(action, branches), OperateXaBranchesResponseData.class));
        if (response.code() == XAException.XAER_RMFAIL) {
            return null;
        }
        if (response.code() == XAException.XAER_RMERR) {
            throw new ToolException(address(broker) + " does not authorize the request. The principal needs an ACL for "
                    + (action == OperatorAction.LIST ? "DESCRIBE" : "ALTER") + " on the cluster");
        }
        if (response.code() != XAResource.XA_OK) {
            throw new ToolException(address(broker) + " rejected the request with XA code " + response.code());
        }
        return response;
    }

    private <T> T retry(AdminConnection broker, String what, Attempt<T> attempt) throws ToolException {
        long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMs);
        try {
            while (true) {
                T result = attempt.run();
                if (result != null) {
                    return result;
                }
                if (System.nanoTime() - deadline > 0) {
                    throw new ToolException(address(broker) + " was unable for " + timeoutMs + " ms to " + what);
                }
                LockSupport.parkNanos(RETRY_BACKOFF_NANOS);
            }
        } catch (ClientException | RuntimeException e) {
            throw connections.failure(broker, e, "Run list to see the current state of the branches");
        }
    }

    @Override
    public void close() {
        connections.close();
    }
}
