package org.milena.connect.security;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.connect.errors.AlreadyExistsException;
import org.apache.kafka.connect.errors.NotFoundException;
import org.apache.kafka.connect.runtime.ConnectorConfig;
import org.apache.kafka.connect.runtime.Herder;
import org.apache.kafka.connect.runtime.RestartRequest;
import org.apache.kafka.connect.runtime.distributed.RequestTargetException;
import org.apache.kafka.connect.runtime.rest.entities.ConfigInfos;
import org.apache.kafka.connect.runtime.rest.entities.ConfigKeyInfo;
import org.apache.kafka.connect.runtime.rest.entities.ConnectorInfo;
import org.apache.kafka.connect.runtime.rest.entities.ConnectorStateInfo;
import org.apache.kafka.connect.runtime.rest.entities.TaskInfo;
import org.apache.kafka.connect.runtime.rest.errors.ConnectRestException;
import org.apache.kafka.connect.util.Callback;
import org.apache.kafka.connect.util.ConnectUtils;
import org.apache.kafka.connect.util.ConnectorTaskId;
import org.apache.kafka.connect.util.Stage;
import org.milena.service.BrokerUnavailableException;
import org.milena.service.Caller;
import org.milena.service.ServiceOperations;

/**
 * The herder as the REST API sees it. It admits a change only from the connector's creator or an administrator, checks and completes the configs that
 * enter, and masks the secrets in results and errors. It never changes the request's own objects, so a worker that forwards a request sends what the
 * user sent, and the receiving worker checks it again.
 *
 * <p>It is a proxy because the herder's forty methods fall into a few groups, which differ only in their first argument and their callback.
 */
final class GuardedHerder implements InvocationHandler {

    private static final Set<String> CHANGES = Set.of("deleteConnectorConfig", "resetConnectorActiveTopics", "restartTask", "restartConnector",
            "restartConnectorAndTasks", "stopConnector", "pauseConnector", "resumeConnector", "alterConnectorOffsets", "resetConnectorOffsets");
    private static final Set<String> READS = Set.of("connectorInfo", "connectorConfig", "taskConfigs", "connectorStatus", "taskStatus",
            "connectorOffsets", "connectorActiveTopics");
    private static final Set<String> USE_THE_GROUP = Set.of("restartTask", "restartConnector", "restartConnectorAndTasks", "resumeConnector",
            "alterConnectorOffsets", "resetConnectorOffsets");
    private static final Secrets OF_UNKNOWN_PLUGIN = Secrets.ofUnknownPlugin();

    private final Herder herder;
    private final ConfigPolicy policy;
    private final CreatorTransformer creators;
    private final ConfigChanges changes;
    private final ServiceOperations operations;
    private final ConnectorGroups groups;
    /** By the names of the connector classes that exist. */
    private final Map<String, Secrets> secrets = new ConcurrentHashMap<>();

    private GuardedHerder(Herder herder, ConfigPolicy policy, CreatorTransformer creators, ServiceOperations operations, ConnectorGroups groups) {
        this.herder = herder;
        this.operations = operations;
        this.groups = groups;
        this.policy = policy;
        this.creators = creators;
        this.changes = new ConfigChanges(policy, operations);
    }

    static Herder of(Herder herder, ConfigPolicy policy, CreatorTransformer creators, ServiceOperations operations, ConnectorGroups groups) {
        return (Herder) Proxy.newProxyInstance(GuardedHerder.class.getClassLoader(), new Class<?>[] {Herder.class},
                new GuardedHerder(herder, policy, creators, operations, groups));
    }

    @Override
    public Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
        try {
            return dispatch(method, arguments);
        } catch (BrokerUnavailableException e) {
            throw new ConnectRestException(503, e.getMessage());
        }
    }

    private Object dispatch(Method method, Object[] arguments) throws Throwable {
        String name = method.getName();
        if (name.equals("putConnectorConfig") || name.equals("patchConnectorConfig")) {
            return write(method, arguments.clone());
        } else if (name.equals("validateConnectorConfig")) {
            return validate(method, arguments.clone());
        } else if (name.equals("connectors") && arguments == null) {
            return viewer().map(this::visibleConnectors).orElseGet(herder::connectors);
        } else if (!CHANGES.contains(name) && !READS.contains(name)) {
            return delegate(method, arguments);
        }
        String connector = connector(arguments);
        Map<String, String> stored = READS.contains(name) ? storedForRead(connector) : stored(connector);
        if (stored.isEmpty() && ConfigChanges.hasUrlSyntax(connector)) {
            throw new ConnectRestException(404, "Connector " + connector + " not found");
        }
        if (CHANGES.contains(name)) {
            ConfigChanges.requireMayChange(manager().caller(), connector, stored);
        }
        if (USE_THE_GROUP.contains(name) && !stored.isEmpty()) {
            groups.requireUsable(manager().caller(), connector, name.equals("resetConnectorOffsets") ? AclOperation.DELETE : AclOperation.READ);
        }
        if (name.startsWith("restart") && !stored.isEmpty()) {
            creators.requireStartable(connector, stored);
        }
        Redaction redaction = redaction(stored);
        ViewerAccess viewer = viewer().filter(access -> READS.contains(name) && !access.manages(stored)).orElse(null);
        if (viewer == null) {
            return redacted(method, arguments.clone(), redaction::text, result -> redact(result, redaction));
        }
        if (viewer.visible(Map.of(connector, stored)).isEmpty()) {
            throw new NotFoundException("Connector " + connector + " not found");
        }
        UnaryOperator<String> errors = name.equals("connectorOffsets") ? HarmlessValues::trace : redaction::text;
        return redacted(method, arguments.clone(), errors, result -> viewer.restrict(connector, redact(result, redaction)));
    }

    /** Empty outside a request, and for an administrator. */
    private Optional<ViewerAccess> viewer() {
        return Call.current().map(Call::caller).filter(caller -> !caller.isAdministrator())
                .map(caller -> new ViewerAccess(caller, herder, operations));
    }

    private Collection<String> visibleConnectors(ViewerAccess viewer) {
        return viewer.visible(herder.connectors().stream().collect(Collectors.toMap(name -> name, this::stored)));
    }

    /** Serves PUT, POST and PATCH of a config. The arguments begin with the name and the config. */
    private Object write(Method method, Object[] arguments) throws Throwable {
        Call call = manager();
        String connector = (String) arguments[0];
        boolean isPatch = method.getName().equals("patchConnectorConfig");
        boolean mayReplace = isPatch || (Boolean) arguments[arguments.length - 2];
        Map<String, String> stored = mayReplace ? stored(connector) : Map.of();
        String action = stored.isEmpty() && !isPatch ? "CreateConnector" : "AlterConnector";
        call.changes(action, connector, null, null);
        ConfigChanges.requireMayChange(call.caller(), connector, stored);
        if (isPatch && stored.isEmpty()) {
            throw new ConnectRestException(404, "Connector " + connector + " not found");
        }

        Map<String, String> sent = ConfigChanges.unmask(config(arguments[1]), stored, secretsOf(stored));
        sent.put(Creator.KEY, changes.creator(call.caller(), stored));
        Map<String, String> next = isPatch ? ConnectUtils.patchConfig(stored, sent) : sent;
        Redaction redaction = redaction(next);
        call.changes(action, connector, ConfigChanges.difference(stored, next, secretsOf(stored)),
                ConfigChanges.difference(next, stored, redaction.secrets()));
        changes.check(connector, next, stored, redaction.secrets());
        groups.requireUsable(call.caller(), connector, AclOperation.READ);
        arguments[1] = sent;
        return redacted(method, arguments, redaction::text, result -> redact(result, redaction));
    }

    /** A form that edits a connector validates it with masked secrets, which are restored if the caller may change that connector. */
    private Object validate(Method method, Object[] arguments) throws Throwable {
        Caller caller = manager().caller();
        ConfigChanges.requireType(config(arguments[0]));
        String connector = config(arguments[0]).get(ConnectorConfig.NAME_CONFIG);
        Map<String, String> existing = connector == null ? Map.of() : stored(connector);
        Map<String, String> stored = ConfigChanges.mayChange(caller, existing) ? existing : Map.of();
        Map<String, String> config = ConfigChanges.unmask(config(arguments[0]), stored, secretsOf(stored));
        Redaction redaction = redaction(config);
        Map<String, String> violations = changes.violations(config, stored, redaction.secrets());
        Map<String, String> allowed = new HashMap<>(config);
        allowed.keySet().removeAll(violations.keySet());
        arguments[0] = allowed;
        return redacted(method, arguments, redaction::text, result -> redaction.validation((ConfigInfos) result, violations));
    }

    /** Calls the herder, and applies {@code redact} to the result that it returns or passes to the callback among the arguments. */
    private Object redacted(Method method, Object[] arguments, UnaryOperator<String> errors, UnaryOperator<Object> redact) throws Throwable {
        for (int i = 0; i < arguments.length; i++) {
            if (arguments[i] instanceof Callback<?> callback) {
                arguments[i] = new RedactingCallback(callback, Call.current().orElse(null), errors, redact);
            }
        }
        Object result = delegate(method, arguments);
        return result == null ? null : redact.apply(result);
    }

    private Object delegate(Method method, Object[] arguments) throws Throwable {
        try {
            return method.invoke(herder, arguments);
        } catch (InvocationTargetException e) {
            throw e.getCause();
        }
    }

    /** The config of a result may be newer than the one that was stored when the request began, and be of another plugin. */
    @SuppressWarnings("unchecked")
    private Object redact(Object result, Redaction redaction) {
        if (result instanceof Herder.Created<?> created) {
            return new Herder.Created<>(created.created(), created.result() == null ? null : redact(created.result(), redaction));
        } else if (result instanceof ConnectorInfo info) {
            return redaction(info.config()).info(info);
        } else if (result instanceof ConnectorStateInfo status) {
            return redaction.status(status);
        } else if (result instanceof ConnectorStateInfo.TaskState task) {
            return redaction.task(task);
        } else if (result instanceof Map<?, ?>) {
            return secretsOf(config(result)).mask(config(result));
        }
        return result instanceof List<?> tasks ? redaction.tasks((List<TaskInfo>) tasks) : result;
    }

    private static Call manager() {
        return Call.current().filter(call -> call.caller().has(Caller.MANAGE))
                .orElseThrow(() -> new ConnectRestException(403, "This request needs the right to manage connectors"));
    }

    private static String connector(Object[] arguments) {
        if (arguments[0] instanceof ConnectorTaskId task) {
            return task.connector();
        } else if (arguments[0] instanceof RestartRequest request) {
            return request.connectorName();
        }
        return (String) (arguments[0] instanceof Long ? arguments[1] : arguments[0]);
    }

    /** Empty if there is no such connector. */
    private Map<String, String> stored(String connector) {
        ConnectorInfo info = herder.connectorInfo(connector);
        return info == null || info.config() == null ? Map.of() : info.config();
    }

    /** A status outlives its config for a moment, and then nothing tells who may see it. */
    private Map<String, String> storedForRead(String connector) {
        Map<String, String> stored = stored(connector);
        if (stored.isEmpty() && viewer().isPresent()) {
            throw new NotFoundException("Connector " + connector + " not found");
        }
        return stored;
    }

    private Redaction redaction(Map<String, String> config) {
        return new Redaction(secretsOf(config), policy, config);
    }

    private Secrets secretsOf(Map<String, String> config) {
        String type = config.get(ConnectorConfig.CONNECTOR_CLASS_CONFIG);
        try {
            return type == null ? OF_UNKNOWN_PLUGIN : secrets.computeIfAbsent(type, this::declaredBy);
        } catch (RuntimeException | LinkageError missingOrBroken) {
            return OF_UNKNOWN_PLUGIN;
        }
    }

    private Secrets declaredBy(String type) {
        return new Secrets(herder.connectorPluginConfig(type).stream().filter(key -> key.type().equals(ConfigDef.Type.PASSWORD.name()))
                .map(ConfigKeyInfo::name).collect(Collectors.toUnmodifiableSet())::contains);
    }

    @SuppressWarnings("unchecked")
    private static Map<String, String> config(Object argument) {
        return (Map<String, String>) argument;
    }

    /** @param call null outside a request */
    private record RedactingCallback(Callback<?> callback, Call call, UnaryOperator<String> errors, UnaryOperator<Object> redact)
            implements Callback<Object> {

        @Override
        @SuppressWarnings("unchecked")
        public void onCompletion(Throwable error, Object result) {
            if (error instanceof RequestTargetException && call != null) {
                call.forwarded();
            }
            Object redacted;
            try {
                redacted = result == null ? null : redact.apply(result);
            } catch (RuntimeException e) {
                callback.onCompletion(e, null);
                return;
            }
            ((Callback<Object>) callback).onCompletion(error == null ? null : scrub(error), redacted);
        }

        /** An error without a secret keeps its class, by which Kafka's resources choose the status or forward the request. */
        private Throwable scrub(Throwable error) {
            String message = errors.apply(error.getMessage());
            if (message == null || message.equals(error.getMessage()) || error instanceof RequestTargetException) {
                return error;
            }
            if (error instanceof ConnectRestException rest) {
                return new ConnectRestException(rest.statusCode(), rest.errorCode(), message);
            }
            return new ConnectRestException(error instanceof NotFoundException ? 404 : error instanceof AlreadyExistsException ? 409 : 500, message);
        }

        @Override
        public void recordStage(Stage stage) {
            callback.recordStage(stage);
        }
    }
}
