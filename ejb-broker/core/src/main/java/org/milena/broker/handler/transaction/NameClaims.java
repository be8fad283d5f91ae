package org.milena.broker.handler.transaction;

import java.util.function.Consumer;
import org.milena.broker.handler.RequestContext;

/** Decides which process may use a resource manager's name. Called on the event loop of the request's connection. */
public interface NameClaims {

    /** A process has named the resource manager in a request about its branches. The request is served whichever process holds the name. */
    void used(String name, String process, RequestContext context);

    /** Claims the name for a process, and passes to {@code outcome}, on the same event loop, whether the process holds it now. */
    void claim(String name, String process, RequestContext context, Consumer<Boolean> outcome);

    /** A standalone broker sees every connection, so any use of a free name claims it. */
    static NameClaims standalone(ResourceManagerNames names) {
        return new NameClaims() {
            @Override
            public void used(String name, String process, RequestContext context) {
                names.take(name, process, context);
            }

            @Override
            public void claim(String name, String process, RequestContext context, Consumer<Boolean> outcome) {
                outcome.accept(names.take(name, process, context));
            }
        };
    }

    /** In a cluster a name is granted only after the other brokers have reported that no other process holds it. */
    static NameClaims clustered(ResourceManagerNames names, RemoteNameLookup others) {
        return new NameClaims() {
            @Override
            public void used(String name, String process, RequestContext context) {
                // Claiming the name would cost a request to every other broker.
            }

            @Override
            public void claim(String name, String process, RequestContext context, Consumer<Boolean> outcome) {
                others.isHeldByOtherProcess(name, process).thenAcceptAsync(taken -> {
                    if (taken) {
                        names.giveUp(name, context);
                    }
                    outcome.accept(!taken && names.take(name, process, context));
                }, context.executor());
            }
        };
    }
}
