package org.milena.broker.handler;

import java.net.InetAddress;
import java.util.concurrent.Executor;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.milena.broker.authorizer.Authorization;
import org.milena.broker.time.Timer;

/**
 * Wraps a {@link RequestContext} and delegates every call to it, so that a subclass can intercept the response. Nothing is sent to another broker.
 */
public abstract class DelegatingContext implements RequestContext {

    private final RequestContext context;

    protected DelegatingContext(RequestContext context) {
        this.context = context;
    }

    @Override
    public void reply(ApiMessage response) {
        context.reply(response);
    }

    @Override
    public void fail(Throwable error) {
        context.fail(error);
    }

    @Override
    public Authorization authorization() {
        return context.authorization();
    }

    @Override
    public boolean byExpiringToken() {
        return context.byExpiringToken();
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
    public void admitApplication() {
        context.admitApplication();
    }

    @Override
    public boolean isEncrypted() {
        return context.isEncrypted();
    }

    @Override
    public RequestQuota quota() {
        return context.quota();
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
