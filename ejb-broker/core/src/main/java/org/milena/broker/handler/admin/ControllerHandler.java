package org.milena.broker.handler.admin;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.ToIntFunction;
import org.apache.kafka.common.errors.NotControllerException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.milena.broker.controller.channel.ControllerRequests;
import org.milena.broker.handler.RequestContext;
import org.milena.broker.handler.RequestHandler;
import org.milena.broker.time.Timer;

/** A request that only the controller can carry out: served here where this broker is it, else sent to it. */
final class ControllerHandler<T extends ApiMessage> implements RequestHandler<T> {

    private final ControllerRequests controller;
    private final RequestHandler<T> here;
    private final ToIntFunction<T> timeoutMs;

    /** @param timeoutMs what the request says of its time */
    ControllerHandler(ControllerRequests controller, RequestHandler<T> here, ToIntFunction<T> timeoutMs) {
        this.controller = controller;
        this.here = here;
        this.timeoutMs = timeoutMs;
    }

    @Override
    public void handle(RequestContext context, T request) {
        if (controller.areHere()) {
            here.handle(context, request);
        } else if (context.member() >= 0) { // who sent it looks for the controller himself: two that err never send it to and fro
            throw new NotControllerException("This broker is not the controller");
        } else {
            forward(context, request);
        }
    }

    private void forward(RequestContext context, T request) {
        int timeout = timeoutMs.applyAsInt(request);
        CompletableFuture<ApiMessage> answer = controller.send(context.apiKey(), context.apiVersion(), request, timeout);
        AtomicBoolean answered = new AtomicBoolean();
        Timer.Task patience = timeout <= 0 ? () -> { } : context.schedule(timeout, () -> {
            if (answered.compareAndSet(false, true)) {
                context.fail(new TimeoutException("The controller has not answered within the request's timeout of " + timeout + " ms"));
            }
        });
        answer.whenComplete((response, error) -> {
            if (!answered.compareAndSet(false, true)) {
                return;
            }
            patience.cancel();
            if (error == null) {
                context.reply(response);
            } else if (Errors.maybeUnwrapException(error) instanceof NotControllerException && controller.areHere()) {
                context.executor().execute(() -> serve(context, request));
            } else {
                context.fail(Errors.maybeUnwrapException(error));
            }
        });
    }

    private void serve(RequestContext context, T request) {
        try {
            here.handle(context, request);
        } catch (RuntimeException | Error e) { // somebody waits for an answer
            context.fail(e);
        }
    }
}
