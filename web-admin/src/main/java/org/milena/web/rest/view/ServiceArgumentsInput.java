package org.milena.web.rest.view;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** The arguments of a service operation. Each operation uses some of them; the others are null. */
public record ServiceArgumentsInput(String grant, String job, String listener, String authorization, String address, String operation,
                                    String resourceType, List<String> names, String action, String resource, String origin, String before,
                                    String after, String error, String message) {

    /** Without the absent arguments. */
    public Map<String, Object> toMap() {
        Map<String, Object> arguments = new HashMap<>();
        arguments.put("grant", grant);
        arguments.put("job", job);
        arguments.put("listener", listener);
        arguments.put("authorization", authorization);
        arguments.put("address", address);
        arguments.put("operation", operation);
        arguments.put("resourceType", resourceType);
        arguments.put("names", names);
        arguments.put("action", action);
        arguments.put("resource", resource);
        arguments.put("origin", origin);
        arguments.put("before", before);
        arguments.put("after", after);
        arguments.put("error", error);
        arguments.put("message", message);
        arguments.values().removeIf(Objects::isNull);
        return arguments;
    }

    /** Omits the credentials. */
    @Override
    public String toString() {
        return "ServiceArgumentsInput";
    }
}
