package org.milena.web.rest;

import jakarta.ws.rs.core.UriInfo;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Builds the URLs in responses. The URLs have no scheme, host or port, because behind a proxy the server may not know which ones the client uses. */
final class Links {

    private Links() {
    }

    /** Returns the request's URL without the {@code omitted} parameters, and with {@code name=value} as its last parameter. */
    static String withParameter(UriInfo request, String name, String value, String... omitted) {
        String query = request.getRequestUri().getRawQuery();
        Stream<String> kept = query == null ? Stream.empty() : Arrays.stream(query.split("&")).filter(pair -> {
            String key = pair.replaceFirst("=.*", "");
            return !key.isEmpty() && !key.equals(name) && !Arrays.asList(omitted).contains(key);
        });
        return request.getRequestUri().getRawPath()
                + Stream.concat(kept, Stream.of(name + "=" + encode(value))).collect(Collectors.joining("&", "?", ""));
    }

    /** Returns the URL of the named item in the collection at the request's URL. */
    static String itemUrl(UriInfo request, String name) {
        return request.getRequestUri().getRawPath().replaceFirst("/$", "") + "/" + encode(name);
    }

    static Optional<String> onlyIf(boolean condition, String link) {
        return condition ? Optional.of(link) : Optional.empty();
    }

    private static String encode(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }
}
