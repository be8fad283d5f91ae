package org.milena.client;

import java.util.List;
import java.util.stream.Stream;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import org.apache.kafka.common.protocol.Errors;
import org.milena.protocol.PrivateApiKey;
import org.milena.protocol.message.BranchAction;
import org.milena.protocol.message.XaBranchesRequestData;
import org.milena.protocol.message.XaBranchesResponseData;

/** Asks brokers about branches, again and again until there is an answer or the time is over. Thread-safe. */
final class BranchRequests {

    /** {@code recover} asks all coordinators, and holds up the transaction manager's work on other resources meanwhile. */
    private static final long RECOVER_MS = 5_000;

    /** A process that was killed just now may seem to have the name still. */
    static final long NAME_MS = 2_000;

    private static final short SINGLE_BATCHES_VERSION = 1;

    private static final System.Logger LOG = System.getLogger(BranchRequests.class.getName());

    private final Cluster cluster;
    private final ServerProcess process;
    private final AccessFailureLog accessFailures;

    /** @param process whose branches go by its server's name */
    BranchRequests(Cluster cluster, ServerProcess process) {
        this(cluster, process, new AccessFailureLog(process.server()));
    }

    BranchRequests(Cluster cluster, ServerProcess process, AccessFailureLog accessFailures) {
        this.accessFailures = accessFailures;
        this.cluster = cluster;
        this.process = process;
    }

    /** @param accessFailure if that is why the code is XAER_RMFAIL; else null */
    record Result(int code, ClientException accessFailure) {
    }

    private interface Attempt {
        BranchMessages.Response make(Deadline deadline) throws ClientException;
    }

    /**
     * Asks the coordinator of the branch's transactional id; for {@code delivery.timeout.ms}, also in a thread that is interrupted.
     *
     * @return XA_OK or the code of an XAException; XAER_RMFAIL: nobody knows
     */
    int ask(BranchAction action, BranchName branch) {
        return ask(action, branch, BranchContents.NONE).code();
    }

    /** The same, of a branch that is to hold all this: for prepare and commit in one phase. */
    Result ask(BranchAction action, BranchName branch, BranchContents acknowledged) {
        Deadline patience = Deadline.after(cluster.config().deliveryTimeoutMs());
        try {
            Attempt attempt = deadline -> askCoordinator(action, branch, acknowledged, deadline);
            int code = code(Uninterrupted.ask(patience, () -> repeat(patience, attempt)));
            accessFailures.ended();
            return new Result(code, null);
        } catch (ClientException e) {
            if (e.isAccessFailure()) {
                accessFailures.report(e);
                return new Result(XAException.XAER_RMFAIL, e);
            }
            LOG.log(System.Logger.Level.WARNING, "{0} of branch {1} of {2} has no outcome yet: {3}", action, branch, process.server(), e.getMessage());
            return new Result(XAException.XAER_RMFAIL, null);
        }
    }

    /** The same, but only once. @throws ClientException nobody can say now */
    int askOnce(BranchAction action, BranchName branch, Deadline deadline) throws ClientException {
        return code(askCoordinator(action, branch, BranchContents.NONE, deadline));
    }

    private static int code(BranchMessages.Response response) {
        return response.code() != XAResource.XA_OK ? response.code() : response.branches().get(0).code();
    }

    /** The request of {@link #ask}, for a chain. */
    BrokerConnection.Call<BranchMessages.Response> call(BrokerConnection broker, BranchAction action, BranchName branch, BranchContents contents) {
        return call(broker, request(broker, action, branch, contents));
    }

    private static BrokerConnection.Call<BranchMessages.Response> call(BrokerConnection broker, XaBranchesRequestData request) {
        int version = request.singleBatches() ? SINGLE_BATCHES_VERSION : 0;
        return broker.call(request, version, XaBranchesResponseData.class).map(BranchMessages::response);
    }

    /** The result of that call; null if the caller has to {@link #ask} again. */
    Result result(BranchMessages.Response response) {
        if (code(response) == XAException.XAER_RMFAIL) {
            return null;
        }
        accessFailures.ended();
        return new Result(code(response), null);
    }

    private XaBranchesRequestData request(BrokerConnection broker, BranchAction action, BranchName branch, BranchContents contents) {
        boolean mayVoteEarly = action == BranchAction.PREPARE && contents.singleBatches()
                && broker.serves(PrivateApiKey.XA_BRANCHES, SINGLE_BATCHES_VERSION);
        return BranchMessages.request(action, process, branch, contents).setSingleBatches(mayVoteEarly);
    }

    private BranchMessages.Response askCoordinator(BranchAction action, BranchName branch, BranchContents contents, Deadline deadline)
            throws ClientException {
        try {
            BrokerConnection broker = cluster.transactionCoordinator(branch.transactionalId(), deadline);
            BranchMessages.Response response = send(broker, request(broker, action, branch, contents), deadline);
            if (response.code() == XAException.XAER_RMFAIL) {
                new BranchRights(cluster).checkVote(contents, deadline);
            }
            return check(response);
        } catch (ClientException e) {
            cluster.forgetTransactionalId(branch.transactionalId()); // it may have moved
            throw e;
        }
    }

    /**
     * All branches of this resource manager that a transaction manager has to hear of.
     *
     * @param patient ask for {@code delivery.timeout.ms}, not only a few seconds
     * @param decided what the transaction manager is completing. A branch that a restore of the cluster left in doubt is listed only if it is named
     * @throws ClientException not all coordinators could be asked
     */
    List<BranchName> recover(boolean patient, BranchXid... decided) throws ClientException {
        try {
            List<BranchName> branches = listed(patient, decided).stream().map(BranchMessages.Answer::branch).toList();
            checkAccess(branches);
            accessFailures.ended();
            return branches;
        } catch (ClientException e) {
            if (e.isAccessFailure()) {
                accessFailures.report(e);
            }
            throw e;
        }
    }

    /** A transaction manager that recovers only once must not hear of a branch whose coordinator this client may not look up. */
    private void checkAccess(List<BranchName> branches) throws ClientException {
        Deadline deadline = Deadline.after(RECOVER_MS);
        for (BranchName branch : branches) {
            try {
                cluster.transactionCoordinator(branch.transactionalId(), deadline);
            } catch (ClientException e) {
                if (e.isAccessFailure()) {
                    throw e;
                }
                return; // the commit or rollback retries
            }
        }
    }

    /** Of those, what former runs of this server have left undecided. @throws ClientException not all coordinators could be asked */
    List<BranchName> leftInDoubt() throws ClientException {
        return listed(false).stream().filter(each -> each.inDoubt() && process.succeeds(each.branch().transactionalId()))
                .map(BranchMessages.Answer::branch).toList();
    }

    private List<BranchMessages.Answer> listed(boolean patient, BranchXid... decided) throws ClientException {
        BranchName[] named = Stream.of(decided).map(xid -> new BranchName("", -1, (short) -1, xid)).toArray(BranchName[]::new);
        XaBranchesRequestData request = BranchMessages.request(BranchAction.RECOVER, process, named);
        Deadline all = Deadline.after(cluster.config().deliveryTimeoutMs());
        BranchMessages.Response response = relayed(patient ? all : all.within(RECOVER_MS), patience ->
                repeat(patience, deadline -> check(send(cluster.relay(deadline), request, deadline))));
        if (response.code() == XAException.XAER_DUPID) {
            takeName(patient ? all : Deadline.after(NAME_MS));
            return listed(patient, decided);
        }
        if (response.code() != XAResource.XA_OK) {
            throw ClientException.of("The broker refused to list the branches of " + process.server() + ": XA code " + response.code(),
                    Errors.INVALID_REQUEST);
        }
        return response.branches();
    }

    /** Takes the resource manager's name for this process. @throws ClientException another keeps it, or nobody can be asked now */
    void takeName(Deadline patience) throws ClientException {
        XaBranchesRequestData request = BranchMessages.request(BranchAction.TAKE_NAME, process);
        ClientException taken = null;
        for (int i = 0; ; i++) {
            try {
                if (relayed(patience, deadline -> send(cluster.relay(deadline), request, deadline)).code() != XAException.XAER_DUPID) {
                    return;
                }
            } catch (ClientException e) {
                throw e.orBefore(taken);
            }
            taken = ClientException.nameTaken(process.server());
            patience.pause(cluster.config().backoff(i));
            if (patience.over()) {
                throw taken;
            }
        }
    }

    /** Makes an attempt by {@link Cluster#relay}; after one that fails, the next goes to another broker. */
    private BranchMessages.Response relayed(Deadline deadline, Attempt attempt) throws ClientException {
        try {
            return attempt.make(deadline);
        } catch (ClientException e) {
            cluster.preferController();
            throw e;
        }
    }

    private BranchMessages.Response send(BrokerConnection broker, XaBranchesRequestData request, Deadline deadline) throws ClientException {
        if (!broker.servesBranches()) {
            throw ClientException.noBranches(broker.endpoint());
        }
        BranchMessages.Response response = broker.send(call(broker, request)).await(deadline);
        if (response.code() == XAException.XAER_RMFAIL) {
            BranchRights.checkName(broker, process.server(), deadline);
        }
        return response;
    }

    private static BranchMessages.Response check(BranchMessages.Response response) throws ClientException {
        boolean again = response.code() == XAException.XAER_RMFAIL
                || response.branches().stream().anyMatch(each -> each.code() == XAException.XAER_RMFAIL);
        if (again) {
            throw ClientException.of("The transaction coordinator is not available yet", Errors.COORDINATOR_LOAD_IN_PROGRESS);
        }
        return response;
    }

    private BranchMessages.Response repeat(Deadline deadline, Attempt attempt) throws ClientException {
        ClientException failure = null;
        for (int i = 0; !deadline.over(); i++) {
            try {
                return attempt.make(deadline);
            } catch (ClientException e) {
                failure = e.orBefore(failure);
                if (!e.retriable()) {
                    throw e;
                }
                deadline.pause(cluster.config().backoff(i));
            }
        }
        throw ClientException.timedOut("No response", deadline, failure, true);
    }
}
