package org.milena.connect;

import jakarta.ws.rs.HttpMethod;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import java.io.IOException;
import java.lang.reflect.Method;
import java.lang.reflect.Parameter;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.apache.kafka.connect.storage.Converter;
import org.junit.jupiter.api.Test;
import org.milena.connect.converter.AvroConverter;
import org.milena.connect.converter.JsonSchemaConverter;
import org.milena.connect.converter.ProtobufConverter;
import org.milena.connect.migration.MigrationResource;
import org.milena.testing.release.FrozenList;

/** The converters' configs and the migration routes of a release remain. {@code UpgradeIT} calls the routes that need no second cluster. */
class ReleasedConnectApiTest {

    private final FrozenList today = new FrozenList();

    @Test
    void convertersKeepTheirNamesAndConfigKeys() throws IOException {
        for (Converter converter : List.of(new AvroConverter(), new JsonSchemaConverter(), new ProtobufConverter())) {
            String name = converter.getClass().getName();
            today.offer(name);
            converter.config().configKeys().values().forEach(key -> {
                if (key.hasDefault()) {
                    today.offer(name + " " + key.name + ": " + key.type + ", by default " + key.defaultValue);
                } else {
                    today.require(name, key.name);
                }
            });
        }

        today.assertCompatibleWith("converter-keys", "0.3", "0.4", "0.5");
    }

    @Test
    void theMigrationRoutesAreCompatible() throws IOException {
        String base = MigrationResource.class.getAnnotation(Path.class).value();
        for (Method method : MigrationResource.class.getMethods()) {
            String path = method.isAnnotationPresent(Path.class) ? base + "/" + method.getAnnotation(Path.class).value() : base;
            Stream.of(method.getAnnotations()).map(annotation -> annotation.annotationType().getAnnotation(HttpMethod.class))
                    .filter(Objects::nonNull).forEach(verb -> describeRoute(verb.value() + " " + path, method));
        }

        today.assertCompatibleWith("migration-api", "0.3", "0.4", "0.5");
    }

    private void describeRoute(String route, Method method) {
        describe(route + " response", method.getGenericReturnType());
        for (Parameter parameter : method.getParameters()) {
            if (parameter.isAnnotationPresent(QueryParam.class)) {
                describe(route + " query " + parameter.getAnnotation(QueryParam.class).value(), parameter.getType());
            } else if (parameter.getAnnotations().length == 0) {
                describe(route + " request", parameter.getParameterizedType());
            }
        }
    }

    private void describe(String name, Type type) {
        if (type instanceof ParameterizedType list && list.getRawType() == List.class) {
            describe(name + "[]", list.getActualTypeArguments()[0]);
        } else if (type instanceof Class<?> body && body.isRecord()) {
            Stream.of(body.getRecordComponents()).forEach(member -> describe(name + "." + member.getName(), member.getGenericType()));
        } else if (type instanceof Class<?> choice && choice.isEnum()) {
            Stream.of(choice.getEnumConstants()).forEach(value -> today.offer(name + " can be " + value));
        } else {
            today.offer(name + ": " + type.getTypeName());
        }
    }
}
