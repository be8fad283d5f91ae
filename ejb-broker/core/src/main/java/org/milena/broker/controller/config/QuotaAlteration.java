package org.milena.broker.controller.config;

import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.message.AlterClientQuotasRequestData;
import org.apache.kafka.common.message.AlterClientQuotasRequestData.EntryData;
import org.apache.kafka.common.message.AlterClientQuotasRequestData.OpData;
import org.apache.kafka.common.message.AlterClientQuotasResponseData;
import org.apache.kafka.common.requests.ApiError;
import org.milena.broker.api.security.QuotaOperations.Entity;
import org.milena.broker.api.security.QuotaOperations.Quota;
import org.milena.broker.api.security.QuotaType;
import org.milena.broker.cluster.Feature;
import org.milena.broker.cluster.FeatureGate;
import org.milena.broker.controller.context.AdminContext;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.metadata.MetadataKinds;
import org.milena.broker.metadata.StoredQuotas;

/** Serves AlterClientQuotas on the controller's serial executor. Each entity is changed entirely or not at all, and has its own result. */
public final class QuotaAlteration {

    private static final System.Logger LOG = System.getLogger(QuotaAlteration.class.getName());
    private static final int QUOTED_CHARACTERS = 100;
    private static final double ROUNDING_ERROR = 1e-6;

    private final AdminContext context;
    private final SettingsBesideLogs backup;
    private final FeatureGate features;

    public QuotaAlteration(AdminContext context, SettingsBesideLogs backup, FeatureGate features) {
        this.context = context;
        this.backup = backup;
        this.features = features;
    }

    /** The name under which an entity is stored: each spelling of an IP address has the same one. */
    public static String canonicalName(String entityType, String name) {
        InetAddress address = name != null && entityType.equals(Entity.IP) ? NetUtil.createInetAddressFromIpAddressString(name) : null;
        return address == null ? name : NetUtil.toAddressString(address);
    }

    /** The entity as it is stored. It may be invalid. */
    public static Entity entity(EntryData entry) {
        Map<String, String> names = new HashMap<>();
        entry.entity().forEach(part -> names.put(part.entityType(), canonicalName(part.entityType(), part.entityName())));
        return new Entity(names);
    }

    public AlterClientQuotasResponseData alter(AlterClientQuotasRequestData request) {
        Map<Entity, Long> occurrences = request.entries().stream().collect(Collectors.groupingBy(QuotaAlteration::entity, Collectors.counting()));
        List<AlterClientQuotasResponseData.EntryData> results = new ArrayList<>();
        MetadataImage before = context.image();
        MetadataImage image = before;
        for (EntryData entry : request.entries()) {
            ApiError error = ApiError.NONE;
            try {
                if (occurrences.get(entity(entry)) > 1) {
                    throw new InvalidRequestException("The request names this entity more than once");
                }
                image = alter(image, entry, request.validateOnly());
            } catch (RuntimeException e) {
                error = ApiError.fromThrowable(e);
                if (!(e instanceof InvalidRequestException)) {
                    LOG.log(System.Logger.Level.WARNING, "A quota could not be stored. Check the metadata database, and repeat the change", e);
                }
            }
            results.add(result(entry, error));
        }
        if (image != before) {
            context.cache().publish(image);
            backup.save();
        }
        return new AlterClientQuotasResponseData().setEntries(results);
    }

    private MetadataImage alter(MetadataImage image, EntryData entry, boolean validateOnly) {
        Entity entity = checkedEntity(entry);
        String key = StoredQuotas.key(entity);
        Quota current = image.get(MetadataKinds.CLIENT_QUOTAS).get(key);
        Map<QuotaType, Double> limits = new HashMap<>(current == null ? Map.of() : current.limits());
        Set<String> seen = new HashSet<>();
        for (OpData op : entry.ops()) {
            if (!seen.add(op.key())) {
                throw new InvalidRequestException("Duplicate quota key " + quoted(op.key()));
            }
            if (op.remove()) {
                QuotaType.forKey(op.key()).ifPresent(limits::remove);
            } else {
                QuotaType type = checkedType(entity, op.key());
                limits.put(type, checkedLimit(type, op.value()));
                features.require(Feature.SECURITY, "Setting quotas");
            }
        }
        if (validateOnly) {
            return image;
        }
        List<String> allEntries = Stream.concat(entity.names().keySet().stream(), Stream.of(QuotaType.values()).map(QuotaType::key)).toList();
        return MetadataKinds.CLIENT_QUOTAS.write(context.store(), image, key, new Quota(entity, limits), allEntries);
    }

    private static Entity checkedEntity(EntryData entry) {
        Entity entity = entity(entry);
        Map<String, String> names = entity.names();
        if (names.isEmpty()) {
            throw new InvalidRequestException("A quota needs an entity: a user, a client id, both, or an IP address");
        }
        if (names.size() < entry.entity().size()) {
            throw new InvalidRequestException("An entity must not have the same entity type twice");
        }
        names.keySet().forEach(type -> {
            if (!StoredQuotas.ENTITY_TYPES.contains(type)) {
                throw new InvalidRequestException("Unknown entity type " + quoted(type) + ". The types are " + StoredQuotas.ENTITY_TYPES);
            }
        });
        if (names.containsKey(Entity.IP) && names.size() > 1) {
            throw new InvalidRequestException("An IP address cannot be combined with a user or a client id");
        }
        String ip = names.get(Entity.IP);
        if (ip != null && NetUtil.createByteArrayFromIpAddressString(ip) == null) {
            throw new InvalidRequestException(quoted(ip) + " is not a valid IP address. Host names and ranges are not supported");
        }
        return entity;
    }

    private static QuotaType checkedType(Entity entity, String key) {
        boolean ip = entity.names().containsKey(Entity.IP);
        List<QuotaType> allowed = Stream.of(QuotaType.values()).filter(type -> ip == (type == QuotaType.CONNECTION_CREATION_RATE)).toList();
        return QuotaType.forKey(key).filter(allowed::contains).orElseThrow(() -> new InvalidRequestException("Invalid configuration key "
                + quoted(key) + ". " + (ip ? "An IP address" : "A user or client id") + " takes " + allowed.stream().map(QuotaType::key).toList()));
    }

    private static double checkedLimit(QuotaType type, double limit) {
        if (!Double.isFinite(limit) || limit <= 0) {
            throw new InvalidRequestException("Quota " + type.key() + " must be greater than 0");
        }
        if (type == QuotaType.REQUEST_PERCENTAGE || type == QuotaType.CONTROLLER_MUTATION_RATE) {
            return limit;
        }
        long max = type.isByteRate() ? Long.MAX_VALUE : Integer.MAX_VALUE;
        double whole = Math.rint(limit);
        if (whole < 1 || whole > max || Math.abs(whole - limit) > ROUNDING_ERROR) {
            throw new InvalidRequestException("Quota " + type.key() + " must be a whole number from 1 to " + max);
        }
        return whole;
    }

    private static String quoted(String text) {
        return '"' + (text.length() > QUOTED_CHARACTERS ? text.substring(0, QUOTED_CHARACTERS) + "…" : text) + '"';
    }

    /** Clients find a result by the entity as they have spelled it. */
    private static AlterClientQuotasResponseData.EntryData result(EntryData entry, ApiError error) {
        return new AlterClientQuotasResponseData.EntryData().setErrorCode(error.error().code()).setErrorMessage(error.message())
                .setEntity(entry.entity().stream().map(part ->
                        new AlterClientQuotasResponseData.EntityData().setEntityType(part.entityType()).setEntityName(part.entityName())).toList());
    }
}
