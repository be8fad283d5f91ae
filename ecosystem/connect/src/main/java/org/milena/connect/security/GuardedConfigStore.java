package org.milena.connect.security;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import org.apache.kafka.connect.runtime.AbstractHerder;
import org.apache.kafka.connect.runtime.RestartRequest;
import org.apache.kafka.connect.storage.ClusterConfigState;
import org.apache.kafka.connect.storage.ConfigBackingStore;
import org.apache.kafka.connect.storage.PrivilegedWriteException;

/**
 * The config store as the herder sees it. It keeps logins out of the task configs, and notifies {@link LoginLifecycle} of new and deleted
 * connectors. Only the leader makes these writes. They hold the lifecycle's monitor, because its thread shares the store's transactional producer.
 */
record GuardedConfigStore(ConfigBackingStore store, LoginLifecycle lifecycle, CreatorLogins logins) implements InvocationHandler {

    ConfigBackingStore proxy() {
        return proxy(ConfigBackingStore.class, this);
    }

    @Override
    public Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
        switch (method.getName()) {
            case "setUpdateListener" -> store.setUpdateListener(forgettingLogins(arguments[0]));
            case "start" -> {
                store.start();
                lifecycle.start();
            }
            case "stop" -> {
                lifecycle.stop();
                store.stop();
            }
            case "putConnectorConfig", "removeConnectorConfig", "putTaskConfigs", "putTaskCountRecord", "putSessionKey", "putRestartRequest",
                    "claimWritePrivileges" -> {
                synchronized (lifecycle) {
                    write(method, arguments);
                }
            }
            default -> {
                return call(store, method, arguments);
            }
        }
        return null;
    }

    @SuppressWarnings("unchecked")
    private void write(Method method, Object[] arguments) throws Throwable {
        try {
            switch (method.getName()) {
                case "putTaskConfigs" -> putTaskConfigs((String) arguments[0], (List<Map<String, String>>) arguments[1]);
                case "putConnectorConfig" -> {
                    if (!store.contains((String) arguments[0])) {
                        lifecycle.creating((String) arguments[0]);
                    }
                    call(store, method, arguments);
                }
                case "removeConnectorConfig" -> {
                    lifecycle.deleting((String) arguments[0]);
                    call(store, method, arguments);
                }
                default -> call(store, method, arguments);
            }
        } catch (IllegalStateException e) { // after a failed write of the lifecycle; this exception makes the herder create a new producer
            throw new PrivilegedWriteException("The worker must regain its right to write to the config topic. Try again", e);
        }
    }

    /** The herder has compared configs with logins to the stored ones without, so its comparison is repeated. A write restarts the tasks. */
    private void putTaskConfigs(String connector, List<Map<String, String>> tasks) {
        ClusterConfigState state = store.snapshot();
        List<Map<String, String>> stored = tasks.stream().map(TaskLogins::withoutAddedKeys).toList();
        if (!tasks.isEmpty() && lifecycle.bindsLogins()) {
            Map<String, String> running = state.connectorConfig(connector);
            stored = stored.stream().map(task -> TaskLogins.withReferences(task, running)).toList();
        }
        if (stored.equals(tasks) || state.inconsistentConnectors().contains(connector)
                || AbstractHerder.taskConfigsChanged(state, connector, stored)) {
            store.putTaskConfigs(connector, stored);
            if (!stored.equals(tasks)) {
                store.snapshot().appliedConnectorConfig(connector); // resolves the placeholders now, so that a later change of a value is noticed
            }
        }
    }

    /** On every worker: a connector that is created again, or restarted for a new login, must not start with a cached one. */
    private ConfigBackingStore.UpdateListener forgettingLogins(Object listener) {
        return proxy(ConfigBackingStore.UpdateListener.class, (proxy, method, arguments) -> {
            switch (method.getName()) {
                case "onConnectorConfigRemove" -> logins.forget((String) arguments[0]);
                case "onConnectorConfigUpdate" -> logins.expire((String) arguments[0]);
                case "onRestartRequest" -> logins.expire(((RestartRequest) arguments[0]).connectorName());
                default -> { }
            }
            return call(listener, method, arguments);
        });
    }

    private static <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(GuardedConfigStore.class.getClassLoader(), new Class<?>[] {type}, handler));
    }

    private static Object call(Object target, Method method, Object[] arguments) throws Throwable {
        try {
            return method.invoke(target, arguments);
        } catch (InvocationTargetException e) {
            throw e.getCause();
        }
    }
}
