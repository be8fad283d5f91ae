package org.milena.broker.api;

import java.util.List;

/**
 * An external schema registry, from which the console reads the schemas of messages.
 *
 * @param urls          the instances of that one registry, in the order in which they are tried
 * @param authorization the value of the HTTP header {@code Authorization}; null if the registry needs no login
 */
public record ExternalRegistrySettings(List<String> urls, String authorization) {

    public ExternalRegistrySettings {
        urls = List.copyOf(urls);
    }

    /** Omits the credentials. */
    @Override
    public String toString() {
        return "ExternalRegistrySettings[urls=" + urls + "]";
    }
}
