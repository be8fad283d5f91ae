package org.milena.broker.authorizer;

/** An authorizer bound to the principal of a connection or request. */
public record Authorization(Authorizer authorizer, Principal principal) {

    /** See {@link Authorizer#allowsEverything}. */
    public boolean allowsEverything() {
        return authorizer.allowsEverything(principal);
    }

    /** See {@link Authorizer#authorize}. */
    public Decision authorize(Operation operation, Resource resource) {
        return authorizer.authorize(principal, operation, resource);
    }

    /** @throws org.apache.kafka.common.errors.ApiException the denial's error, with its reason */
    public void require(Operation operation, Resource resource) {
        Decision decision = authorize(operation, resource);
        if (!decision.isAllowed()) {
            throw decision.exception();
        }
    }

    /** See {@link Authorizer#allows}. */
    public boolean allows(Operation operation, Resource resource) {
        return authorizer.allows(principal, operation, resource);
    }
}
