package org.milena.connect.security;

import java.util.Map;
import java.util.Optional;
import org.milena.service.Caller;

/** The user whose rights a connector has. Its grant is stored in the connector's config, where the REST API neither shows nor accepts it. */
public final class Creator {

    static final String KEY = "milena.creator";

    private Creator() {
    }

    /** Empty if there is no such connector, or if its config was written to the config topic by something else than this deployment. */
    static Optional<String> grant(Map<String, String> storedConfig) {
        return Optional.ofNullable(storedConfig.get(KEY));
    }

    /** Refuses with status 403 unless the caller is the connector's creator or an administrator. */
    public static void requireMayChange(Caller caller, String connector, Map<String, String> storedConfig) {
        ConfigChanges.requireMayChange(caller, connector, storedConfig);
    }

    /** Whether the caller is the connector's creator or an administrator. */
    public static boolean mayChange(Caller caller, Map<String, String> storedConfig) {
        return ConfigChanges.mayChange(caller, storedConfig);
    }

    /** Whether the caller of this thread's REST request can manage the connector. */
    public static boolean isManagedByCaller(Map<String, String> storedConfig) {
        return Call.current().map(Call::caller).filter(caller -> caller.has(Caller.MANAGE) && mayChange(caller, storedConfig)).isPresent();
    }

    /** The user's name. */
    public static Optional<String> of(Map<String, String> storedConfig) {
        return grant(storedConfig).map(Caller::nameOf);
    }
}
