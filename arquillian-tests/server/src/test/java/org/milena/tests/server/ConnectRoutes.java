package org.milena.tests.server;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.ws.rs.HttpMethod;
import java.io.IOException;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the routes from the annotations in {@code milena-connect.war}, so that a new one, Milena's or Kafka's, is not overlooked. */
final class ConnectRoutes {
    private static final String KAFKAS_RESOURCES = "org/apache/kafka/connect/runtime/rest/resources";

    private ConnectRoutes() {
    }

    /** The routes, such as {@code GET /connectors/{connector}}, that none of the requests matches. */
    static List<String> missedBy(Set<String> requests, Path scratch) throws IOException, ClassNotFoundException {
        Set<String> routes = read(scratch);
        assertThat(routes).contains("DELETE /connectors/{connector}/offsets", "PUT /connectors/{connector}/fence", "GET /milena/figures");
        return routes.stream().filter(route -> requests.stream().noneMatch(request -> request.matches(route.replaceAll("\\{.*?}", "[^/]+"))))
            .toList();
    }

    private static Set<String> read(Path scratch) throws IOException, ClassNotFoundException {
        Path file = Path.of(System.getProperty("milena.test.connect")).normalize();
        List<URL> classPath = new ArrayList<>(List.of(URI.create("jar:" + file.toUri() + "!/WEB-INF/classes/").toURL()));
        List<String> names = new ArrayList<>();
        try (FileSystem war = FileSystems.newFileSystem(file); Stream<Path> libraries = Files.list(war.getPath("WEB-INF/lib"))) {
            names.addAll(classesIn(war.getPath("WEB-INF/classes"), "org/milena"));
            for (Path library : libraries.toList()) {
                Path copy = Files.copy(library, scratch.resolve(library.getFileName().toString()));
                classPath.add(copy.toUri().toURL());
                if (copy.getFileName().toString().startsWith("connect-runtime")) {
                    try (FileSystem runtime = FileSystems.newFileSystem(copy)) {
                        names.addAll(classesIn(runtime.getPath("/"), KAFKAS_RESOURCES));
                    }
                }
            }
        }
        Set<String> routes = new TreeSet<>();
        try (URLClassLoader loader = new URLClassLoader(classPath.toArray(URL[]::new), ConnectRoutes.class.getClassLoader())) {
            for (String name : names) {
                Class<?> type = loader.loadClass(name);
                if (type.isAnnotationPresent(jakarta.ws.rs.Path.class)) {
                    Stream.of(type.getMethods()).flatMap(method -> routesOf(type, method)).forEach(routes::add);
                }
            }
        }
        return routes;
    }

    private static List<String> classesIn(Path root, String directory) throws IOException {
        try (Stream<Path> files = Files.walk(root.resolve(directory))) {
            return files.map(file -> root.relativize(file).toString()).filter(name -> name.endsWith(".class"))
                .map(name -> name.replace(".class", "").replace('/', '.')).toList();
        }
    }

    private static Stream<String> routesOf(Class<?> type, Method method) {
        String path = Stream.<AnnotatedElement>of(type, method).map(element -> element.getAnnotation(jakarta.ws.rs.Path.class))
            .filter(Objects::nonNull).flatMap(part -> Stream.of(part.value().split("/"))).filter(segment -> !segment.isEmpty())
            .collect(Collectors.joining("/", "/", ""));
        return Stream.of(method.getAnnotations()).map(annotation -> annotation.annotationType().getAnnotation(HttpMethod.class))
            .filter(Objects::nonNull).map(verb -> verb.value() + " " + path);
    }
}
