package org.milena.web.page;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.omnifaces.util.Faces;

/**
 * The query of the current page's URL, for a part that several pages embed. Unlike {@link CurrentUrl#with}, it omits the fields of a posted form.
 * Such a form keeps the query with {@code includeRequestParams}.
 */
public final class PageQuery {

    /** One parameter, for a hidden field. */
    public record Parameter(String name, String value) {
    }

    private PageQuery() {
    }

    /** Returns "" if the parameter is missing. */
    public static String get(String name) {
        return Objects.requireNonNullElse(Faces.getRequestParameter(name), "");
    }

    /** The parameters other than the given ones, which a search form has to keep. */
    public static List<Parameter> without(String... names) {
        return parameters().entrySet().stream().filter(each -> !List.of(names).contains(each.getKey()))
                .map(each -> new Parameter(each.getKey(), each.getValue())).toList();
    }

    /** Returns the page's URL with some parameters replaced, given as alternating names and values. An empty value removes its parameter. */
    public static String with(String... changes) {
        Map<String, String> parameters = parameters();
        for (int i = 0; i < changes.length; i += 2) {
            parameters.put(changes[i], changes[i + 1]);
        }
        String page = Faces.getViewId().replaceFirst(".*/([^/]+)\\.xhtml$", "$1");
        return CurrentUrl.of(page, parameters.entrySet().stream().filter(each -> !each.getValue().isEmpty())
                .flatMap(each -> Stream.of(each.getKey(), each.getValue())).toArray(String[]::new));
    }

    private static Map<String, String> parameters() {
        Map<String, String> parameters = new LinkedHashMap<>();
        Faces.getRequestQueryStringMap().keySet().forEach(name -> parameters.put(name, get(name)));
        return parameters;
    }
}
