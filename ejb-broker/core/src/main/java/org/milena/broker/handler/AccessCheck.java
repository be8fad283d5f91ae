package org.milena.broker.handler;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.resource.ResourceType;
import org.milena.broker.authorizer.Authorization;
import org.milena.broker.authorizer.Decision;
import org.milena.broker.authorizer.Operation;
import org.milena.broker.authorizer.Principal;
import org.milena.broker.authorizer.Resource;

/**
 * The authorization of one request, which an {@link AccessRule} carries out on the request's event loop.
 *
 * <p>The {@code require} methods refuse the whole request. The {@code retain} methods refuse single resources, as Kafka does: they remove the denied
 * entries from the request, so the handler never sees them, and later add an error for each to the response. A rule calls {@code require} first.
 * Requests from inside the server are {@linkplain #isAllOrNothing never served in part}; for them, {@code retain} acts like {@code require}.
 *
 * @param <R> the response
 */
public final class AccessCheck<R> {

    private static final Decision UNKNOWN_TOPIC_ID = new Decision(Errors.UNKNOWN_TOPIC_ID, Errors.UNKNOWN_TOPIC_ID.message());

    /** Adds the error for a denied entry of the request to the response, whose lists are mutable. */
    @FunctionalInterface
    public interface Refusal<R, E> {
        void add(R response, E entry, Decision denial);
    }

    private final Authorization authorization;
    private final short version;
    private final boolean forwarded;
    private final List<Consumer<R>> refusals = new ArrayList<>();
    private Function<ApiException, R> errorResponse;

    AccessCheck(Authorization authorization, short version, boolean forwarded) {
        this.authorization = authorization;
        this.forwarded = forwarded;
        this.version = version;
    }

    /** For handlers that authorize topics themselves. Allocates nothing if the caller is allowed everything. */
    public static Predicate<String> deniedTopics(RequestContext context, Operation operation) {
        Authorization authorization = context.authorization();
        return authorization.allowsEverything() ? topic -> false : topic -> !authorization.authorize(operation, Resource.topic(topic)).isAllowed();
    }

    /** The version of the request. */
    public short version() {
        return version;
    }

    /** True for the console and the REST API, which report one result for an operation and so must not carry out half of it. */
    public boolean isAllOrNothing() {
        return authorization.principal().origin() != Principal.Origin.CLIENT;
    }

    /** See {@link Authorization#isEnforced}. */
    public boolean isEnforced() {
        return authorization.isEnforced();
    }

    /** For the first of two alternative permissions, whose absence is not a denial. It is decided as if ACLs were enforced. */
    public boolean allows(Operation operation, Resource resource) {
        return authorization.wouldAllow(operation, resource);
    }

    /** In shadow mode, only the first broker of a forwarded request records a denial. */
    public Decision authorize(Operation operation, Resource resource) {
        return forwarded && authorization.allows(operation, resource) ? Decision.ALLOWED : authorization.authorize(operation, resource);
    }

    /** @param name null for a topic id that this broker does not know. That is refused here, because the id might be known by the time it is used */
    public Decision authorizeTopic(Operation operation, String name) {
        if (name == null && !isAllOrNothing()) {
            return isEnforced() ? UNKNOWN_TOPIC_ID : Decision.ALLOWED;
        }
        return authorize(operation, Resource.topic(name));
    }

    public void require(Operation operation, Resource resource) {
        Decision decision = authorize(operation, resource);
        if (!decision.isAllowed()) {
            throw decision.exception();
        }
    }

    /** Without any name, the operation must be allowed on some topic. */
    public void requireTopics(Operation operation, Stream<String> names) {
        List<Resource> topics = names.map(Resource::topic).toList();
        if (topics.isEmpty()) {
            require(operation, Resource.any(ResourceType.TOPIC));
        }
        topics.forEach(topic -> require(operation, topic));
    }

    /** @param name see {@link #authorizeTopic} */
    public <E> void retainTopics(Operation operation, Collection<E> entries, Function<E, String> name, Refusal<R, E> refusal) {
        retain(operation, ResourceType.TOPIC, entries, entry -> authorizeTopic(operation, name.apply(entry)), refusal);
    }

    public <E> void retainGroups(Operation operation, Collection<E> entries, Function<E, String> groupId, Refusal<R, E> refusal) {
        retain(operation, ResourceType.GROUP, entries, entry -> authorize(operation, Resource.group(groupId.apply(entry))), refusal);
    }

    public void retainTransactionalIds(Operation operation, Collection<String> ids, Refusal<R, String> refusal) {
        retain(operation, ResourceType.TRANSACTIONAL_ID, ids, id -> authorize(operation, Resource.transactionalId(id)), refusal);
    }

    /** The general form. An all-or-nothing request without entries needs the operation on some resource of the type. */
    public <E> void retain(Operation operation, ResourceType type, Collection<E> entries, Function<E, Decision> decide, Refusal<R, E> refusal) {
        if (!isAllOrNothing()) {
            entries.removeIf(entry -> isRefused(entry, decide.apply(entry), refusal));
        } else if (entries.isEmpty()) {
            require(operation, Resource.any(type));
        } else {
            for (E entry : entries) {
                Decision decision = decide.apply(entry);
                if (!decision.isAllowed()) {
                    throw decision.exception();
                }
            }
        }
    }

    private <E> boolean isRefused(E entry, Decision decision, Refusal<R, E> refusal) {
        if (!decision.isAllowed()) {
            refusals.add(response -> refusal.add(response, entry, decision));
        }
        return !decision.isAllowed();
    }

    /** Sets the response to a client whose whole request is refused. A private API that sets none closes the connection instead. */
    public void refuseWith(Function<ApiException, R> response) {
        errorResponse = response;
    }

    /** Null if the refusal is to be reported like any other failure. */
    R errorResponse(ApiException refusal) {
        return errorResponse == null || isAllOrNothing() ? null : errorResponse.apply(refusal);
    }

    boolean hasRefusals() {
        return !refusals.isEmpty();
    }

    void addRefusals(R response) {
        refusals.forEach(refusal -> refusal.accept(response));
    }
}
