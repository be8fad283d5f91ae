package org.milena.service;

import java.net.URI;

/**
 * The address of a schema registry and a Basic login for it.
 *
 * @param url      without a trailing slash
 * @param user     null if the registry needs no login
 * @param password null if the registry needs no login
 */
public record RegistryAccess(URI url, String user, String password) {

    @Override
    public String toString() {
        return "RegistryAccess[" + url + "]";
    }
}
