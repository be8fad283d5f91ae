package org.milena.testing.release;

import java.io.IOException;
import java.lang.annotation.Target;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.net.URISyntaxException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Describes what a program needs of Java types to compile and link: their members, and what its own implementations and annotations must supply. */
public final class JavaApi {

    private final String root;
    private final FrozenList list;

    /** @param root the API's package, which the list omits from names */
    public JavaApi(String root, FrozenList list) {
        this.root = root;
        this.list = list;
    }

    /** Returns the public types of the package of {@code member} in its jar or directory, including nested ones. */
    public static List<Class<?>> publicTypesBeside(Class<?> member) throws IOException, URISyntaxException, ClassNotFoundException {
        Path location = Path.of(member.getProtectionDomain().getCodeSource().getLocation().toURI());
        String directory = member.getPackageName().replace('.', '/');
        List<Class<?>> types = new ArrayList<>();
        try (FileSystem jar = Files.isDirectory(location) ? null : FileSystems.newFileSystem(location);
             Stream<Path> files = Files.list(jar == null ? location.resolve(directory) : jar.getPath(directory))) {
            for (String file : files.map(path -> path.getFileName().toString()).filter(name -> name.endsWith(".class")).toList()) {
                types.add(Class.forName(member.getPackageName() + "." + file.replace(".class", ""), false, member.getClassLoader()));
            }
        }
        return types.stream().filter(type -> Modifier.isPublic(type.getModifiers())).toList();
    }

    /** Describes a type that programs use, and may implement or extend. */
    public void describe(Class<?> type) {
        describeMembers(type);
        String name = name(type);
        if (type.isAnnotation()) {
            describeAnnotation(type);
            return;
        }
        if (!Modifier.isFinal(type.getModifiers()) && !type.isSealed()) {
            list.offer(name + (type.isInterface() ? " can be implemented" : " can be extended"));
        }
        for (Method method : type.getMethods()) {
            if (Modifier.isAbstract(method.getModifiers())) {
                list.require(name, method.getName() + signature(method));
            }
        }
    }

    /** Describes a type that only Milena implements, so that it may gain abstract methods. */
    public void describeMembers(Class<?> type) {
        String name = name(type);
        list.offer(name);
        Stream.concat(Stream.of(type.getGenericInterfaces()), Stream.ofNullable(type.getGenericSuperclass()))
                .forEach(parent -> list.offer(name + " is a " + name(parent)));
        for (Field field : type.getFields()) {
            list.offer(name + " " + modifier(field.getModifiers()) + field.getName() + ": " + name(field.getGenericType()));
        }
        for (Constructor<?> constructor : type.getConstructors()) {
            list.offer(name + " new" + signature(constructor));
        }
        for (Method method : type.getMethods()) {
            if (method.getDeclaringClass().getName().startsWith(root) && !method.isSynthetic()) {
                list.offer(name + " " + modifier(method.getModifiers()) + method.getName() + signature(method) + ": "
                        + name(method.getGenericReturnType()));
            }
        }
    }

    private void describeAnnotation(Class<?> type) {
        String name = name(type);
        Stream.of(type.getAnnotations()).forEach(meta -> list.offer(name + " is annotated with " + meta.annotationType().getName()));
        Stream.of(type.getAnnotationsByType(Target.class)).flatMap(target -> Stream.of(target.value()))
                .forEach(place -> list.offer(name + " can annotate a " + place));
        for (Method attribute : type.getDeclaredMethods()) {
            Object value = attribute.getDefaultValue();
            if (value == null) {
                list.require(name, attribute.getName());
            } else {
                list.offer(name + " " + attribute.getName() + " defaults to \"" + (value instanceof Object[] array ? List.of(array) : value) + "\"");
            }
        }
    }

    private static String modifier(int modifiers) {
        return Modifier.isStatic(modifiers) ? "static " : "";
    }

    private String signature(Executable executable) {
        Type[] thrown = executable.getGenericExceptionTypes();
        return "(" + names(executable.getGenericParameterTypes()) + ")" + (thrown.length == 0 ? "" : " throws " + names(thrown));
    }

    private String names(Type[] types) {
        return Arrays.stream(types).map(this::name).collect(Collectors.joining(", "));
    }

    private String name(Type type) {
        return type.getTypeName().replace(root + ".", "");
    }
}
