package org.milena.broker.quota;

import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import org.milena.broker.api.security.QuotaOperations.Entity;
import org.milena.broker.api.security.QuotaOperations.Quota;
import org.milena.broker.api.security.QuotaType;

/** The quotas of one metadata image, indexed to find the limit that applies to a client. Immutable. */
final class QuotaTable {

    /** How an entity refers to a user, a client id or an address. */
    private enum Part {
        NAMED, DEFAULT, ABSENT;

        static Part of(Entity entity, String type) {
            return !entity.names().containsKey(type) ? ABSENT : entity.names().get(type) == null ? DEFAULT : NAMED;
        }
    }

    /** Kafka's levels, in the order of their precedence. An address takes the place of the user. */
    private enum Level {
        USER_CLIENT(Part.NAMED, Part.NAMED),
        USER_DEFAULT_CLIENT(Part.NAMED, Part.DEFAULT),
        USER(Part.NAMED, Part.ABSENT),
        DEFAULT_USER_CLIENT(Part.DEFAULT, Part.NAMED),
        DEFAULT_USER_DEFAULT_CLIENT(Part.DEFAULT, Part.DEFAULT),
        DEFAULT_USER(Part.DEFAULT, Part.ABSENT),
        CLIENT(Part.ABSENT, Part.NAMED),
        DEFAULT_CLIENT(Part.ABSENT, Part.DEFAULT);

        private final Part user;
        private final Part client;

        Level(Part user, Part client) {
            this.user = user;
            this.client = client;
        }
    }

    private record Names(String user, String clientId) {
    }

    /**
     * The limit that applies, and the names by which connections share it; the other names are null.
     *
     * @param owner    the user, or the address
     * @param unlisted whether the client chooses the name of its budget freely, so that there can be any number of them
     */
    record Match(double limit, String owner, String clientId, boolean unlisted) {
    }

    private final Map<QuotaType, Map<Level, Map<Names, Double>>> limits = new EnumMap<>(QuotaType.class);
    private final boolean hasRequestQuotas;

    QuotaTable(Collection<Quota> quotas) {
        quotas.forEach(this::add);
        hasRequestQuotas = limits.keySet().stream().anyMatch(type -> type != QuotaType.CONNECTION_CREATION_RATE);
    }

    private void add(Quota quota) {
        Entity entity = quota.entity();
        String owner = entity.names().containsKey(Entity.IP) ? Entity.IP : Entity.USER;
        Names names = new Names(entity.names().get(owner), entity.names().get(Entity.CLIENT_ID));
        for (Level level : Level.values()) {
            if (level.user == Part.of(entity, owner) && level.client == Part.of(entity, Entity.CLIENT_ID)) {
                quota.limits().forEach((type, limit) -> limits.computeIfAbsent(type, absent -> new EnumMap<>(Level.class))
                        .computeIfAbsent(level, absent -> new HashMap<>()).put(names, limit));
            }
        }
    }

    boolean hasRequestQuotas() {
        return hasRequestQuotas;
    }

    /** Null if the client has no such quota. */
    Match find(QuotaType type, String user, String clientId) {
        for (Map.Entry<Level, Map<Names, Double>> entry : limits.getOrDefault(type, Map.of()).entrySet()) {
            Level level = entry.getKey();
            Double limit = entry.getValue().get(new Names(level.user == Part.NAMED ? user : null, level.client == Part.NAMED ? clientId : null));
            if (limit != null) {
                return new Match(limit, level.user == Part.ABSENT ? null : user, level.client == Part.ABSENT ? null : clientId,
                        level.client == Part.DEFAULT);
            }
        }
        return null;
    }

    /** Null if the address has no connection rate. */
    Match find(InetAddress address) {
        QuotaType type = QuotaType.CONNECTION_CREATION_RATE;
        if (!limits.containsKey(type)) {
            return null;
        }
        String ip = NetUtil.toAddressString(address);
        Match match = find(type, ip, null);
        boolean listed = limits.get(type).getOrDefault(Level.USER, Map.of()).containsKey(new Names(ip, null));
        return match == null ? null : new Match(match.limit, ip, null, !listed);
    }
}
