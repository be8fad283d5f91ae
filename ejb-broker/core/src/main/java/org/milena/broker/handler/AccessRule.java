package org.milena.broker.handler;

import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.milena.broker.authorizer.Operation;
import org.milena.broker.authorizer.Resource;

/**
 * The resources and operations that the requests of an API need.
 *
 * @param isBrokersOnly  whether only an authenticated broker of this cluster may send them, whatever the authorizer allows
 * @param guardsSecurity whether the check may require an operation that {@linkplain Operation#changesSecurity changes security}. It is then called
 *                       for every request, and otherwise not if the caller is allowed everything
 * @param check          authorizes a request before it is validated or anything is looked up
 * @param affectedOwners the groups and transactional ids whose topics a request affects without naming them. A console user must be allowed to use
 *                       those topics too; Kafka's ACLs do not require that of clients
 */
public record AccessRule<Q, R>(boolean isBrokersOnly, boolean guardsSecurity, BiConsumer<Q, AccessCheck<R>> check,
                               Function<Q, List<Resource>> affectedOwners) {

    public static <Q, R> AccessRule<Q, R> of(BiConsumer<Q, AccessCheck<R>> check) {
        return of(check, request -> List.of());
    }

    public static <Q, R> AccessRule<Q, R> of(BiConsumer<Q, AccessCheck<R>> check, Function<Q, List<Resource>> affectedOwners) {
        return new AccessRule<>(false, false, check, affectedOwners);
    }

    public static <Q, R> AccessRule<Q, R> onCluster(Operation operation) {
        return new AccessRule<>(false, operation.changesSecurity(), (request, check) -> check.require(operation, Resource.CLUSTER),
                request -> List.of());
    }

    /** For a check that may require an operation that {@linkplain Operation#changesSecurity changes security}. */
    public static <Q, R> AccessRule<Q, R> guardingSecurity(BiConsumer<Q, AccessCheck<R>> check) {
        return new AccessRule<>(false, true, check, request -> List.of());
    }

    /** For an API that only Kafka clients need: {@link Operation#ACT_AS_CLIENT}, then the given check. */
    public static <Q, R> AccessRule<Q, R> forClients(BiConsumer<Q, AccessCheck<R>> then) {
        return of((request, check) -> {
            check.require(Operation.ACT_AS_CLIENT, Resource.CLUSTER);
            then.accept(request, check);
        });
    }

    /**
     * The handler authorizes each topic, because only it can resolve or refuse them. A request that must be {@linkplain AccessCheck#isAllOrNothing
     * refused as a whole} is checked beforehand, by the names it contains.
     */
    public static <Q, R> AccessRule<Q, R> perTopicInHandler(Operation operation, Function<Q, Stream<String>> topics) {
        return of((request, check) -> {
            if (check.isAllOrNothing()) {
                check.requireTopics(operation, topics.apply(request));
            }
        });
    }

    public static <Q, R> AccessRule<Q, R> brokersOnly() {
        return new AccessRule<>(true, false, (request, check) -> check.require(Operation.CLUSTER_ACTION, Resource.CLUSTER), request -> List.of());
    }
}
