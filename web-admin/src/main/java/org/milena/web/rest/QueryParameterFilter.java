package org.milena.web.rest;

import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.container.ResourceInfo;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.ext.Provider;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Parameter;
import java.util.Set;
import java.util.TreeSet;
import org.milena.web.rest.json.InvalidFieldException;

/** Rejects query parameters that the resource method does not declare. Ignoring a misspelled one would silently change what the request does. */
@Provider
public class QueryParameterFilter implements ContainerRequestFilter {

    @Context
    private ResourceInfo resource;

    @Override
    public void filter(ContainerRequestContext request) {
        if (resource.getResourceMethod() == null) { // an OPTIONS request, which the JAX-RS runtime handles itself
            return;
        }
        Set<String> known = declaredParameters(resource.getResourceMethod());
        request.getUriInfo().getQueryParameters().keySet().stream().filter(name -> !known.contains(name)).findFirst().ifPresent(name -> {
            throw new InvalidFieldException(name, "is not a parameter of this request. "
                    + (known.isEmpty() ? "It has no parameters" : "Known parameters: " + String.join(", ", known)));
        });
    }

    /** Returns the sorted names of the query parameters that a resource method declares, directly or in a {@code @BeanParam}. */
    static Set<String> declaredParameters(Method method) {
        Set<String> names = new TreeSet<>();
        for (Parameter parameter : method.getParameters()) {
            if (parameter.isAnnotationPresent(QueryParam.class)) {
                names.add(parameter.getAnnotation(QueryParam.class).value());
            } else if (parameter.isAnnotationPresent(BeanParam.class)) {
                for (Field field : parameter.getType().getDeclaredFields()) {
                    if (field.isAnnotationPresent(QueryParam.class)) {
                        names.add(field.getAnnotation(QueryParam.class).value());
                    }
                }
            }
        }
        return names;
    }
}
