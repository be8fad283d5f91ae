package org.milena.service;

import java.util.Locale;
import org.milena.common.config.ConfigKeys;
import org.milena.common.config.services.ServiceConfigs;

/** The optional deployments that use the broker's service operations. */
public enum ServiceKind {

    CONNECT, SQL;

    /** {@code connect} or {@code sql}. */
    public String id() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** The prefix of the service's settings, such as {@code milena.sql.}. */
    public String settingPrefix() {
        return "milena." + id() + ".";
    }

    /** The service's config keys, without its prefix. */
    public ConfigKeys keys() {
        return configs().keys();
    }

    ServiceConfigs configs() {
        return this == CONNECT ? ServiceConfigs.CONNECT : ServiceConfigs.SQL;
    }

    /** The prefix of the service's internal topics, groups and transactional ids, such as {@code _milena-sql}. */
    public String internalPrefix() {
        return "_milena-" + id();
    }
}
