package org.milena.broker.handler;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.ToIntFunction;
import org.apache.kafka.common.errors.NotControllerException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.milena.broker.controller.channel.ControllerRequests;
import org.milena.broker.time.Timer;

/** Serves a request if this broker is the controller, and otherwise forwards it there (KIP-590). */
final class ControllerRouting<T extends ApiMessage> implements Routing<T> {

    private final ControllerRequests controller;
    private final ToIntFunction<T> timeoutMs;
    private final Consumer<T> beforeForwarding;

    /**
     * @param timeoutMs        returns the request's timeout; if it is not positive, this class sets no timer for the controller's response
     * @param beforeForwarding throws if the controller may run a release that would not understand the request
     */
    ControllerRouting(ControllerRequests controller, ToIntFunction<T> timeoutMs, Consumer<T> beforeForwarding) {
        this.controller = controller;
        this.timeoutMs = timeoutMs;
        this.beforeForwarding = beforeForwarding;
    }

    @Override
    public void dispatch(RequestContext context, T request, RequestHandler<T> handler) {
        if (controller.isLocalController()) {
            handler.handle(context, request);
        } else if (context.member() >= 0) { // another broker has forwarded the request and will retry; forwarding it again could loop
            throw new NotControllerException("This broker is not the controller");
        } else {
            beforeForwarding.accept(request);
            forward(context, request, handler);
        }
    }

    private void forward(RequestContext context, T request, RequestHandler<T> handler) {
        int timeout = timeoutMs.applyAsInt(request);
        CompletableFuture<ApiMessage> forwarded = controller.forward(context.authorization(), context.apiKey(), context.apiVersion(),
                request, timeout);
        AtomicBoolean responded = new AtomicBoolean();
        Timer.Task timeoutTask = timeout <= 0 ? () -> { } : context.schedule(timeout, () -> {
            if (responded.compareAndSet(false, true)) {
                context.fail(new TimeoutException("The controller did not respond within the request timeout of " + timeout + " ms"));
            }
        });
        forwarded.whenComplete((response, error) -> {
            if (!responded.compareAndSet(false, true)) {
                return;
            }
            timeoutTask.cancel();
            if (error == null) {
                context.reply(response);
            } else if (Errors.maybeUnwrapException(error) instanceof NotControllerException && controller.isLocalController()) {
                context.executor().execute(() -> handleLocally(context, request, handler)); // this broker has become the controller meanwhile
            } else {
                context.fail(Errors.maybeUnwrapException(error));
            }
        });
    }

    private void handleLocally(RequestContext context, T request, RequestHandler<T> handler) {
        try {
            handler.handle(context, request);
        } catch (RuntimeException | Error e) { // the client waits for a response
            context.fail(e);
        }
    }
}
