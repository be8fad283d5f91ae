package org.milena.service;

import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Optional;

/** URLs in settings, and the header of a Basic login. */
final class Urls {

    private Urls() {
    }

    /** The value of a key that is declared as an HTTP URL, without a trailing slash. */
    static Optional<URI> setting(ServiceSettings settings, String key) {
        return settings.find(key).map(text -> URI.create(text.replaceAll("/+$", "")));
    }

    static String basic(String user, String password) {
        return "Basic " + Base64.getEncoder().encodeToString((user + ":" + password).getBytes(StandardCharsets.UTF_8));
    }
}
