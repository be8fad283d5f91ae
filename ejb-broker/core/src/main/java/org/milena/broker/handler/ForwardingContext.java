package org.milena.broker.handler;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.InetAddress;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.milena.broker.time.Timer;

/** A request whose answer is shown to somebody before it goes its way. Whatever that one does, it goes its way. */
public final class ForwardingContext implements RequestContext {

    private static final Logger LOG = System.getLogger(org.milena.broker.handler.audit.AuditLog.class.getName());

    private final RequestContext context;
    private final Consumer<ApiMessage> answered;
    private final Consumer<Throwable> failed;

    public ForwardingContext(RequestContext context, Consumer<ApiMessage> answered, Consumer<Throwable> failed) {
        this.context = context;
        this.answered = answered;
        this.failed = failed;
    }

    @Override
    public void reply(ApiMessage response) {
        show(answered, response);
        context.reply(response);
    }

    @Override
    public void fail(Throwable error) {
        show(failed, error);
        context.fail(error);
    }

    private <T> void show(Consumer<T> watcher, T seen) {
        try {
            watcher.accept(seen);
        } catch (RuntimeException e) {
            LOG.log(Level.ERROR, "The audit log lacks a request of " + context.connectionId() + ", which was answered", e);
        }
    }

    @Override
    public void noReply() {
        context.noReply();
    }

    @Override
    public void waited(long nanos) {
        context.waited(nanos);
    }

    @Override
    public void closeConnection() {
        context.closeConnection();
    }

    @Override
    public ApiKeys apiKey() {
        return context.apiKey();
    }

    @Override
    public short apiVersion() {
        return context.apiVersion();
    }

    @Override
    public int correlationId() {
        return context.correlationId();
    }

    @Override
    public String clientId() {
        return context.clientId();
    }

    @Override
    public InetAddress clientAddress() {
        return context.clientAddress();
    }

    @Override
    public KafkaPrincipal principal() {
        return context.principal();
    }

    @Override
    public String listenerName() {
        return context.listenerName();
    }

    @Override
    public boolean byOperator() {
        return context.byOperator();
    }

    @Override
    public int member() {
        return context.member();
    }

    @Override
    public void admitMember(int broker) {
        context.admitMember(broker);
    }

    @Override
    public String connectionId() {
        return context.connectionId();
    }

    @Override
    public Executor executor() {
        return context.executor();
    }

    @Override
    public Timer.Task schedule(long delayMs, Runnable action) {
        return context.schedule(delayMs, action);
    }

    @Override
    public void onClose(Runnable action) {
        context.onClose(action);
    }

    @Override
    public void onDisconnect(Runnable action) {
        context.onDisconnect(action);
    }
}
