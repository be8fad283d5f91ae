package org.milena.broker.operation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.message.ListGroupsResponseData;
import org.apache.kafka.common.message.ListTransactionsResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.FindCoordinatorRequest.CoordinatorType;
import org.junit.jupiter.api.Test;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.ListQuery;
import org.milena.broker.api.operation.NameLimits;
import org.milena.broker.cluster.TestGate;
import org.milena.broker.operation.group.GroupRequests;
import org.milena.broker.operation.routing.CoordinatorClient;
import org.milena.broker.operation.routing.RequestRouter;
import org.milena.broker.operation.routing.RequestTarget;
import org.milena.broker.operation.transaction.TransactionRequests;

/**
 * Tests that list operations retry while a coordinator is loading, as Kafka's admin client does. Coordinators load after a start, after a leader
 * election, and for the first transaction.
 */
class LoadingCoordinatorsTest extends OperationsFixture {

    private static final ListQuery ALL = new ListQuery("", 0, 10);

    /** The number of further list requests that fail with {@code COORDINATOR_LOAD_IN_PROGRESS}. */
    private final AtomicInteger remainingFailures = new AtomicInteger();
    /** The number of further FindCoordinator requests that fail with {@code COORDINATOR_NOT_AVAILABLE}. */
    private final AtomicInteger remainingLookupFailures = new AtomicInteger();

    private RequestRouter router() {
        int id = broker.broker().config().get().nodeId();
        RequestTarget real = new OverTheWireTest.SerializingTarget(broker.broker().apis(), broker.broker().inVmAccess().apply(id, () -> { }));
        return new RequestRouter(broker.broker().apis(), broker.broker().metadata()::image, caller -> NameLimits.NONE, id, new RequestTarget() {
            @Override
            public <R extends ApiMessage> CompletableFuture<R> send(Caller caller, ApiMessage request, Class<R> response) {
                if (response == FindCoordinatorResponseData.class && remainingLookupFailures.getAndDecrement() > 0) {
                    return CompletableFuture.completedFuture(response.cast(new FindCoordinatorResponseData().setCoordinators(
                            List.of(new FindCoordinatorResponseData.Coordinator().setErrorCode(Errors.COORDINATOR_NOT_AVAILABLE.code())))));
                }
                short loading = Errors.COORDINATOR_LOAD_IN_PROGRESS.code();
                ApiMessage loadingResponse = response == ListGroupsResponseData.class ? new ListGroupsResponseData().setErrorCode(loading)
                        : new ListTransactionsResponseData().setErrorCode(loading);
                return response.isInstance(loadingResponse) && remainingFailures.getAndDecrement() > 0
                        ? CompletableFuture.completedFuture(response.cast(loadingResponse)) : real.send(caller, request, response);
            }
        }, null, new TestGate());
    }

    private static CoordinatorClient coordinators(RequestRouter router) {
        return new CoordinatorClient(router, delayMs -> CompletableFuture.completedFuture(null));
    }

    @Test
    void transactionsAreListedOnceTheirCoordinatorIsLoaded() throws Exception {
        RequestRouter router = router();
        TransactionRequests transactions = new TransactionRequests(router, coordinators(router), () -> { });
        remainingFailures.set(3);
        assertThat(get(transactions.list(ANNA, ALL)).total()).isZero();
        remainingFailures.set(3);
        assertThat(get(transactions.unfinished(ANNA, ALL)).total()).isZero();
    }

    @Test
    void groupsAreListedOnceTheirCoordinatorIsLoadedAndRetriesAreBounded() throws Exception {
        RequestRouter router = router();
        GroupRequests groups = new GroupRequests(router, coordinators(router), null, null, null, null);
        remainingFailures.set(3);
        assertThat(get(groups.list(ANNA, ALL)).total()).isZero();
        remainingFailures.set(Integer.MAX_VALUE);
        assertFails(groups.list(ANNA, ALL), "COORDINATOR_LOAD_IN_PROGRESS",
                "Groups can't be listed: " + Errors.COORDINATOR_LOAD_IN_PROGRESS.message());
    }

    @Test
    void theCoordinatorIsLookedUpAgainWhileItsPartitionHasNoLeader() throws Exception {
        RequestRouter router = router();
        remainingLookupFailures.set(3);
        int coordinator = get(coordinators(router).call(any -> router.coordinatorId(ANNA, CoordinatorType.GROUP, "shop")));
        assertThat(coordinator).isEqualTo(broker.broker().config().get().nodeId());
        remainingLookupFailures.set(Integer.MAX_VALUE);
        assertFails(new TransactionRequests(router, coordinators(router), () -> { }).describe(ANNA, "shop"), "COORDINATOR_NOT_AVAILABLE",
                "Transactional id shop can't be described: " + Errors.COORDINATOR_NOT_AVAILABLE.message());
    }
}
