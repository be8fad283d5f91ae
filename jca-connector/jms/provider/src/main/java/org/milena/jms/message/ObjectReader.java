package org.milena.jms.message;

import jakarta.jms.MessageFormatException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectStreamClass;
import java.io.Serializable;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Objects;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/** Deserializes the body of an ObjectMessage. It looks for classes with the thread's context class loader first. */
final class ObjectReader extends ObjectInputStream {

    private final List<ClassLoader> loaders;
    /** Null for the application's own object. */
    private ObjectLimits limits;

    private ObjectReader(byte[] bytes, ClassLoader fallback) throws IOException {
        super(new ByteArrayInputStream(bytes));
        loaders = Stream.of(Thread.currentThread().getContextClassLoader(), fallback, ObjectReader.class.getClassLoader()).filter(Objects::nonNull)
                .toList();
    }

    /** Reads an object that the application has set on this message. Only a JVM-wide filter applies. */
    static Serializable readOwn(byte[] bytes, Class<?> type) throws MessageFormatException {
        try (ObjectReader in = new ObjectReader(bytes, type.getClassLoader())) {
            return (Serializable) in.readObject();
        } catch (IOException | ClassNotFoundException | RuntimeException | LinkageError e) {
            throw failure(e.toString(), e);
        }
    }

    static Serializable readReceived(byte[] bytes, ObjectFilter filter, LongSupplier nanoClock) throws MessageFormatException {
        ObjectLimits limits = null;
        try (ObjectReader in = new ObjectReader(bytes, null)) {
            limits = new ObjectLimits(filter, in.getObjectInputFilter(), bytes.length, nanoClock);
            in.limitTo(limits);
            Serializable object = (Serializable) in.readObject();
            if (limits.refusal() != null) {
                throw failure(limits.refusal(), null); // A readObject method has caught the exception, and its object is incomplete.
            }
            return object;
        } catch (IOException | ClassNotFoundException | RuntimeException | LinkageError | StackOverflowError e) {
            // The stack overflows when a collection that contains itself is hashed.
            throw failure(limits == null || limits.refusal() == null ? e.toString() : limits.refusal(), e);
        }
    }

    private static MessageFormatException failure(String reason, Throwable cause) {
        return Conversions.formatError("Cannot deserialize the body of the ObjectMessage: " + reason, cause);
    }

    private void limitTo(ObjectLimits objectLimits) {
        limits = objectLimits;
        setObjectInputFilter(objectLimits);
        enableResolveObject(true);
    }

    @Override
    protected Object resolveObject(Object object) throws IOException {
        limits.weigh(object);
        return object;
    }

    @Override
    protected Class<?> resolveClass(ObjectStreamClass description) throws IOException, ClassNotFoundException {
        try {
            return load(description.getName());
        } catch (ClassNotFoundException e) {
            return super.resolveClass(description); // It knows the primitive types.
        }
    }

    @Override
    protected Class<?> resolveProxyClass(String[] names) throws ClassNotFoundException {
        Class<?>[] interfaces = new Class<?>[names.length];
        ClassLoader loader = loaders.get(0);
        for (int i = 0; i < names.length; i++) {
            interfaces[i] = load(names[i]);
            if (!filterAllows(interfaces[i])) {
                throw new ClassNotFoundException(names[i]);
            }
            loader = Modifier.isPublic(interfaces[i].getModifiers()) ? loader : interfaces[i].getClassLoader();
        }
        if (!filterAllows(Proxy.class)) {
            throw new ClassNotFoundException(Proxy.class.getName());
        }
        return Proxy.newProxyInstance(loader, interfaces, (proxy, method, arguments) -> null).getClass();
    }

    /** The stream asks its filter only after it has defined a proxy class, which initializes interfaces and is never unloaded. */
    private boolean filterAllows(Class<?> type) {
        return limits == null || limits.admits(type);
    }

    private Class<?> load(String name) throws ClassNotFoundException {
        ClassNotFoundException missing = null;
        for (ClassLoader loader : loaders) {
            try {
                return Class.forName(name, false, loader);
            } catch (ClassNotFoundException e) {
                missing = e;
            }
        }
        throw new ClassNotFoundException(name, missing);
    }
}
