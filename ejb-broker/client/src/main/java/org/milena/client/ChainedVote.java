package org.milena.client;

import java.util.ArrayList;
import java.util.List;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import org.milena.protocol.PrivateApiKey;
import org.milena.protocol.message.BranchAction;

/**
 * Ends a branch with one request, which has its last writes and asks for the vote (decision 101). Writes that belong to another broker go
 * first, by their own requests. Used once, by the thread that finishes the branch.
 */
final class ChainedVote {

    private final Cluster cluster;
    private final BranchRequests requests;
    private final Branch branch;
    private final BranchAction action;
    private final Deadline deadline;
    private final List<DeferredWrite> chained = new ArrayList<>(2);
    private BranchMessages.Response response;

    /** @param action PREPARE or COMMIT_ONE_PHASE */
    ChainedVote(Cluster cluster, BranchRequests requests, Branch branch, BranchAction action) {
        this.cluster = cluster;
        this.requests = requests;
        this.branch = branch;
        this.action = action;
        this.deadline = Deadline.after(cluster.config().deliveryTimeoutMs());
    }

    /**
     * @return the vote; null if the writes have succeeded, and the caller has to ask for it
     * @throws ClientException if a write has failed, and no vote has been or will be given
     */
    BranchRequests.Result send(List<DeferredWrite> writes) throws ClientException {
        RequestChain chain = chain(writes);
        if (chain == null) {
            return sendChained();
        }
        BranchContents contents = branch.contentsAfter(chained);
        chain.add(requests.call(chain.broker(), action, branch.name(), contents), received -> response = received);
        try {
            chain.send(deadline);
        } catch (ClientException e) {
            return afterLostResponse(contents, e);
        } finally {
            branch.onThrottled(deadline);
        }
        if (response == null) {
            return sendChained();
        }
        chained.forEach(DeferredWrite::onConfirmedByVote);
        BranchRequests.Result vote = requests.result(response);
        return vote != null ? vote : requests.ask(action, branch.name(), contents);
    }

    /** Sends the writes for other brokers, and returns a chain with the rest; null if there is no rest, or the coordinator takes no chain. */
    private RequestChain chain(List<DeferredWrite> writes) throws ClientException {
        int coordinator = coordinator();
        for (DeferredWrite write : writes) {
            if (coordinator != Endpoint.UNKNOWN && fits(write, coordinator)) {
                chained.add(write);
            } else {
                write.send();
            }
        }
        if (chained.isEmpty()) {
            return null;
        }
        try {
            boolean hasRecords = chained.stream().anyMatch(DeferredDelivery.class::isInstance);
            RequestChain chain = new RequestChain(hasRecords ? cluster.leader(coordinator, deadline) : cluster.node(coordinator, deadline));
            if (!chain.broker().serves(PrivateApiKey.REQUEST_CHAIN)) {
                return null;
            }
            for (DeferredWrite write : chained) {
                write.addTo(chain);
            }
            return chain;
        } catch (ClientException e) { // each write retries by itself, and reports its own failure
            return null;
        }
    }

    private int coordinator() {
        try {
            branch.identity(deadline);
            return cluster.transactionCoordinatorId(branch.transactionalId(), deadline);
        } catch (ClientException e) { // likewise
            return Endpoint.UNKNOWN;
        }
    }

    private boolean fits(DeferredWrite write, int coordinator) {
        try {
            return write.fitsRequestTo(cluster, coordinator);
        } catch (ClientException e) { // likewise
            return false;
        }
    }

    private BranchRequests.Result sendChained() throws ClientException {
        for (DeferredWrite write : chained) {
            write.send();
        }
        return null;
    }

    /** The broker may have voted, and would then refuse a repeated write. So the vote is asked for first: it checks that nothing is missing. */
    private BranchRequests.Result afterLostResponse(BranchContents contents, ClientException lost) {
        BranchRequests.Result vote = requests.ask(action, branch.name(), contents);
        if (vote.code() == XAException.XAER_NOTA) { // the transaction has not begun, but the chain may still arrive
            try {
                return sendChained();
            } catch (ClientException e) {
                vote = fence(e);
            }
        }
        if (vote.code() == XAResource.XA_OK) {
            chained.forEach(DeferredWrite::onConfirmedByVote);
        } else {
            branch.doom(lost); // a later vote would not ask for the chained records
        }
        return vote;
    }

    /** A rollback keeps a late chain from committing, or finds that it has. */
    private BranchRequests.Result fence(ClientException failure) {
        BranchRequests.Result result = requests.ask(BranchAction.ROLLBACK, branch.name(), BranchContents.NONE);
        if (result.code() == XAResource.XA_OK) {
            branch.doom(failure);
            return new BranchRequests.Result(XAException.XA_RBROLLBACK, null);
        }
        boolean isCommitted = result.code() == XAException.XA_HEURCOM && action == BranchAction.COMMIT_ONE_PHASE;
        return new BranchRequests.Result(isCommitted ? XAResource.XA_OK : XAException.XAER_RMFAIL, result.accessFailure());
    }
}
