package org.milena.broker.operation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.common.message.ListGroupsResponseData;
import org.apache.kafka.common.message.ListTransactionsResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.ListQuery;
import org.milena.broker.api.operation.NameLimits;

/** Lists wait for coordinators that are still loading, as Kafka's admin client does: after a start, an election, or the first transaction. */
class LoadingCoordinatorsTest extends OperationsFixture {

    private static final ListQuery ALL = new ListQuery("", 0, 10);

    /** So many lists are still to be refused. */
    private final AtomicInteger refusals = new AtomicInteger();

    private Addresses addresses() {
        int id = broker.broker().config().get().nodeId();
        Node real = new OverTheWireTest.RemoteNode(broker.broker().apis(), broker.broker().inVmAccess().apply(id, () -> { }));
        return new Addresses(broker.broker().apis(), broker.broker().metadata()::image, caller -> NameLimits.NONE, id, new Node() {
            @Override
            public <R extends ApiMessage> CompletableFuture<R> ask(Caller caller, ApiMessage request, Class<R> response) {
                short loading = Errors.COORDINATOR_LOAD_IN_PROGRESS.code();
                ApiMessage refusal = response == ListGroupsResponseData.class ? new ListGroupsResponseData().setErrorCode(loading)
                        : new ListTransactionsResponseData().setErrorCode(loading);
                return response.isInstance(refusal) && refusals.getAndDecrement() > 0 ? CompletableFuture.completedFuture(response.cast(refusal))
                        : real.ask(caller, request, response);
            }
        }, null, List::of);
    }

    private static Coordinators coordinators(Addresses addresses) {
        return new Coordinators(addresses, pause -> CompletableFuture.completedFuture(null));
    }

    @Test
    void transactionsAreListedOnceTheirCoordinatorIsLoaded() throws Exception {
        Addresses addresses = addresses();
        TransactionRequests transactions = new TransactionRequests(addresses, coordinators(addresses));
        refusals.set(3);
        assertThat(get(transactions.list(ANNA, ALL)).total()).isZero();
        refusals.set(3);
        assertThat(get(transactions.unfinished(ANNA, ALL)).total()).isZero();
    }

    @Test
    void groupsAreListedOnceTheirCoordinatorIsLoadedButNotWaitedForForEver() throws Exception {
        Addresses addresses = addresses();
        GroupRequests groups = new GroupRequests(addresses, coordinators(addresses), null, null, null);
        refusals.set(3);
        assertThat(get(groups.list(ANNA, ALL)).total()).isZero();
        refusals.set(Integer.MAX_VALUE);
        assertFails(groups.list(ANNA, ALL), "COORDINATOR_LOAD_IN_PROGRESS",
                "Groups can't be listed: " + Errors.COORDINATOR_LOAD_IN_PROGRESS.message());
    }
}
