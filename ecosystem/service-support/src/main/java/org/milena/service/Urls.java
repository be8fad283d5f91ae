package org.milena.service;

import java.net.URI;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Optional;
import org.apache.kafka.common.config.ConfigException;

/** URLs in settings, and the header of a Basic login. */
final class Urls {

    private Urls() {
    }

    /** The value of a setting as an HTTP URL without a trailing slash. The error leaves out the value, which may contain a password. */
    static Optional<URI> setting(ServiceSettings settings, String key) {
        String allowed = settings.fullKey(key) + " must be an http or https URL with a host, and without a login, a query or a fragment";
        return settings.find(key).map(text -> {
            URI url;
            try {
                url = new URI(text.replaceAll("/+$", ""));
            } catch (URISyntaxException e) {
                throw new ConfigException(allowed);
            }
            if (!"http".equals(url.getScheme()) && !"https".equals(url.getScheme()) || url.getHost() == null || url.getUserInfo() != null
                    || url.getQuery() != null || url.getFragment() != null) {
                throw new ConfigException(allowed);
            }
            return url;
        });
    }

    static String basic(String user, String password) {
        return "Basic " + Base64.getEncoder().encodeToString((user + ":" + password).getBytes(StandardCharsets.UTF_8));
    }
}
