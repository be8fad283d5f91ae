package org.milena.web.migration;

import jakarta.json.JsonNumber;
import jakarta.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.OperationException;
import org.milena.broker.api.security.Acl;
import org.milena.broker.api.security.AclMode;
import org.milena.broker.api.security.AclOperations;
import org.milena.broker.api.security.AclStatus;
import org.milena.broker.api.security.QuotaOperations;
import org.milena.broker.api.security.QuotaOperations.Entity;
import org.milena.broker.api.security.QuotaType;
import org.milena.web.connect.Fields;
import org.milena.web.page.Await;
import org.milena.web.page.Texts;
import org.milena.web.security.AllAcls;

/**
 * The ACLs and quotas that a migration's source has and Milena lacks. Connect's logins cannot change security, so the console creates them through
 * the broker's operations, which require an administrator and audit each change. Nothing that Milena has is changed or removed.
 */
public final class AccessCopy {

    /** On the cluster, these let a principal change security or act as a broker. */
    private static final Set<Acl.Operation> ADMINISTRATIVE = Set.of(Acl.Operation.ALL, Acl.Operation.ALTER, Acl.Operation.ALTER_CONFIGS,
            Acl.Operation.CLUSTER_ACTION);

    private final AclOperations aclOperations;
    private final QuotaOperations quotaOperations;
    private final Caller caller;
    private final Set<Acl> acls = new TreeSet<>(Comparator.comparing(Acl::toString));
    private final Map<String, Limit> limits = new TreeMap<>();
    private final Set<String> skipped = new TreeSet<>();
    private final Set<String> effects = new TreeSet<>();
    private final AclStatus status;

    /** One limit of a quota. */
    private record Limit(Entity entity, QuotaType type, double value) {
    }

    /** Changes nothing. The source is the response of Connect's route {@code access}. */
    AccessCopy(JsonObject source, AclOperations aclOperations, QuotaOperations quotaOperations, Caller caller) {
        this.aclOperations = aclOperations;
        this.quotaOperations = quotaOperations;
        this.caller = caller;
        status = Await.result(aclOperations.status(caller));
        Fields.strings(source, "unreadable").forEach(what -> skipped.add(text("unreadable", what)));
        selectAcls(Fields.objects(source, "acls"));
        Map<Entity, Map<QuotaType, Double>> present = new HashMap<>();
        Await.result(quotaOperations.list(caller)).forEach(quota -> present.put(quota.entity(), quota.limits()));
        Fields.objects(source, "quotas").forEach(quota -> selectLimit(quota, present));
    }

    private void selectAcls(List<JsonObject> source) {
        Set<Acl> present = Set.copyOf(Await.result(AllAcls.matching(aclOperations, caller, "")));
        Set<String> closed = present.stream().map(AccessCopy::resource).collect(Collectors.toSet());
        for (Acl acl : source.stream().flatMap(json -> parse(json).stream()).filter(each -> !present.contains(each)).toList()) {
            if (isAdministrative(acl)) {
                skipped.add(text("administrative", acl));
                continue;
            }
            acls.add(acl);
            if (status.allowEveryoneIfNoAclFound() && !closed.contains(resource(acl))) {
                effects.add(text("first", resource(acl)));
            }
            if (acl.principal().equals("User:*") || acl.principal().equals("User:ANONYMOUS")) {
                effects.add(text("everyone", acl));
            }
        }
    }

    private Optional<Acl> parse(JsonObject json) {
        try {
            return Optional.of(new Acl(Fields.text(json, "principal"), Fields.text(json, "host"),
                    Acl.Permission.valueOf(Fields.text(json, "permission")), Acl.Operation.valueOf(Fields.text(json, "operation")),
                    Acl.ResourceType.valueOf(Fields.text(json, "resourceType")), Acl.PatternType.valueOf(Fields.text(json, "patternType")),
                    Fields.text(json, "resourceName")));
        } catch (IllegalArgumentException unknownConstant) {
            skipped.add(text("unknown", json));
            return Optional.empty();
        }
    }

    private static boolean isAdministrative(Acl acl) {
        return acl.permission() == Acl.Permission.ALLOW && (acl.resourceType() == Acl.ResourceType.CLUSTER && ADMINISTRATIVE.contains(acl.operation())
                || acl.resourceType() == Acl.ResourceType.TOPIC && acl.resourceName().startsWith("service:"));
    }

    private static String resource(Acl acl) {
        return acl.resourceType() + ":" + acl.patternType() + ":" + acl.resourceName();
    }

    private void selectLimit(JsonObject json, Map<Entity, Map<QuotaType, Double>> present) {
        JsonObject names = Fields.object(json, "entity");
        Map<String, String> byType = new TreeMap<>();
        names.keySet().forEach(type -> byType.put(type, names.getString(type, null)));
        Entity entity = new Entity(byType);
        JsonNumber value = json.getJsonNumber("value");
        String description = byType.keySet().stream().map(type -> type + "=" + names.getString(type, "<default>")).collect(Collectors.joining(","))
                + " " + Fields.text(json, "key") + "=" + value.bigDecimalValue().stripTrailingZeros().toPlainString();
        Optional<QuotaType> type = QuotaType.forKey(Fields.text(json, "key"));
        Optional<Double> existing = type.map(present.getOrDefault(entity, Map.of())::get);
        if (type.isEmpty()) {
            skipped.add(text("unknown", description));
        } else if (existing.isEmpty()) {
            limits.put(description, new Limit(entity, type.get(), value.doubleValue()));
            if (byType.get(Entity.USER) == null && byType.containsValue(null)) {
                effects.add(text("everyone", description));
            }
        } else if (existing.get() != value.doubleValue()) {
            skipped.add(text("kept", description));
        }
    }

    /** Creates all ACLs at once, so that no ALLOW is in effect without its DENY. A limit that Milena refuses is skipped. */
    public void apply() {
        if (!acls.isEmpty()) {
            Await.result(aclOperations.create(caller, List.copyOf(acls)));
        }
        Map.copyOf(limits).forEach((description, limit) -> {
            try {
                Await.result(quotaOperations.alter(caller, limit.entity(), Map.of(limit.type(), limit.value()), Set.of()));
            } catch (OperationException e) {
                if (!e.error().equals("INVALID_REQUEST")) {
                    throw e;
                }
                limits.remove(description);
                skipped.add(description + ": " + e.getMessage());
            }
        });
    }

    public List<String> getAcls() {
        return acls.stream().map(Acl::toString).toList();
    }

    public List<String> getQuotas() {
        return List.copyOf(limits.keySet());
    }

    /** What is not copied, and why. */
    public List<String> getSkipped() {
        return List.copyOf(skipped);
    }

    /** How the copy affects principals that it does not name. The administrator must confirm these. */
    public List<String> getEffects() {
        return List.copyOf(effects);
    }

    public boolean isEnforced() {
        return status.mode() == AclMode.ENFORCE;
    }

    /** Changes with the preview, so that the console copies only what the administrator has seen. */
    public String getFingerprint() {
        return UUID.nameUUIDFromBytes(List.of(acls, limits.keySet()).toString().getBytes(StandardCharsets.UTF_8)).toString();
    }

    private static String text(String key, Object value) {
        return Texts.of("Migration", "access." + key, value);
    }
}
