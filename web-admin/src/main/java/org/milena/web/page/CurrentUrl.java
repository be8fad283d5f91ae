package org.milena.web.page;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Named;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;
import org.omnifaces.util.Faces;

/**
 * Builds the URLs of console pages; templates use it as {@code #{url}}. The filters, sort order and page number of a list are query parameters, so
 * that a bookmark preserves them.
 */
@Named("url")
@RequestScoped
public class CurrentUrl {

    private static final String PAGE = "page";

    /**
     * Returns the URL of the current page with one parameter replaced, or removed if the value is null or empty. Changing any parameter other than
     * the page number returns to the first page.
     */
    public String with(String name, Object value) {
        Map<String, String> parameters = new LinkedHashMap<>();
        Faces.getRequestParameterValuesMap().forEach((key, values) -> {
            // Skips the parameters of Faces itself, and form fields, whose names contain a colon.
            if (!key.startsWith("jakarta.faces.") && !key.contains(":") && values.length > 0 && !values[0].isEmpty()) {
                parameters.put(key, values[0]);
            }
        });
        if (!name.equals(PAGE)) {
            parameters.remove(PAGE);
        }
        parameters.remove(name);
        if (value != null && !value.toString().isEmpty()) {
            parameters.put(name, value.toString());
        }
        return path() + query(parameters);
    }

    private static String path() {
        return Faces.getRequestContextPath() + Faces.getViewId().replaceFirst(".*/([^/]+)\\.xhtml$", "/$1");
    }

    /** Returns the URL of another page with one parameter. */
    public String to(String page, String name, String value) {
        return of(page, name, value);
    }

    /** Returns the URL for a path that is relative to the application's context root. */
    public static String ofPath(String path) {
        return Faces.getRequestContextPath() + "/" + path;
    }

    /** Returns the URL of a page. The parameters are given as alternating names and values. */
    public static String of(String page, String... parameters) {
        Map<String, String> map = new LinkedHashMap<>();
        for (int i = 0; i < parameters.length; i += 2) {
            map.put(parameters[i], parameters[i + 1]);
        }
        return Faces.getRequestContextPath() + "/" + page + query(map);
    }

    private static String query(Map<String, String> parameters) {
        return parameters.isEmpty() ? "" : parameters.entrySet().stream()
                .map(entry -> encode(entry.getKey()) + "=" + encode(entry.getValue())).collect(Collectors.joining("&", "?", ""));
    }

    private static String encode(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }
}
