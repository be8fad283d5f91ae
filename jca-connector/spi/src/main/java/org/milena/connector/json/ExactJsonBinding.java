package org.milena.connector.json;

import jakarta.json.bind.Jsonb;
import jakarta.json.bind.JsonbException;
import jakarta.json.stream.JsonParser;
import jakarta.json.stream.JsonParserFactory;
import java.io.StringReader;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;

/**
 * Binds JSON text to one type, and refuses a number that an integer property cannot hold. Yasson, the JSON-B of WildFly and Payara, would truncate
 * it, so it gets a parser that checks. This also covers the properties that {@link ShapeCheck} does not know.
 */
final class ExactJsonBinding implements Function<String, Object> {

    private final JsonParserFactory parsers;
    private final Jsonb jsonb;
    private final Type type;
    /** Yasson's extension of JSON-B; null with another implementation. */
    private final Method fromParser;

    ExactJsonBinding(Jsonb jsonb, JsonParserFactory parsers, Type type) {
        this.jsonb = jsonb;
        this.parsers = parsers;
        this.type = type;
        this.fromParser = Arrays.stream(jsonb.getClass().getInterfaces()).flatMap(each -> Arrays.stream(each.getMethods()))
                .filter(each -> each.getName().equals("fromJson") && List.of(each.getParameterTypes()).equals(List.of(JsonParser.class, Type.class)))
                .findFirst().orElse(null);
    }

    @Override
    public Object apply(String text) {
        if (fromParser == null) {
            return jsonb.fromJson(text, type);
        }
        JsonParser parser = parsers.createParser(new StringReader(text));
        try (parser) {
            return invoke(fromParser, jsonb, Proxy.newProxyInstance(JsonParser.class.getClassLoader(), new Class<?>[] {JsonParser.class},
                    (proxy, method, arguments) -> exactly(parser, method, arguments)), type);
        }
    }

    private static Object exactly(JsonParser parser, Method method, Object[] arguments) {
        try {
            return switch (method.getName()) {
                case "getInt" -> Integer.valueOf(parser.getBigDecimal().intValueExact());
                case "getLong" -> Long.valueOf(parser.getBigDecimal().longValueExact());
                default -> invoke(method, parser, arguments);
            };
        } catch (ArithmeticException e) {
            throw new JsonbException("A property of type " + method.getReturnType() + " cannot hold " + parser.getString(), e);
        }
    }

    /** Throws what the method throws. A checked exception becomes the cause of a {@link JsonbException}. */
    static Object invoke(Method method, Object target, Object... arguments) {
        try {
            return method.invoke(target, arguments);
        } catch (IllegalAccessException | InvocationTargetException e) {
            Throwable cause = e instanceof InvocationTargetException ? e.getCause() : e;
            if (cause instanceof Error error) {
                throw error;
            }
            throw cause instanceof RuntimeException failure ? failure : new JsonbException(String.valueOf(cause.getMessage()), cause);
        }
    }
}
