package org.milena.connector.ra;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.spi.CreationalContext;
import jakarta.enterprise.inject.AmbiguousResolutionException;
import jakarta.enterprise.inject.spi.Bean;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.enterprise.inject.spi.CDI;
import jakarta.json.bind.Jsonb;
import java.lang.System.Logger.Level;
import java.lang.reflect.Type;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import org.milena.connector.json.CheckedJson;
import org.milena.connector.json.JsonMode;

/**
 * The CDI bean that the property {@code jsonMapper} of a sender, a listener or a message-driven bean selects (decision 88). It is created in the
 * application's naming context, and can then be used on any thread.
 */
final class MapperChoice {

    /** The default of {@code jsonMapper} for a whole application. */
    static final String CONFIG_KEY = "milena.connector.json.mapper";

    private static final System.Logger LOG = System.getLogger(MapperChoice.class.getName());

    private static final String JACKSON = "jackson";
    private static final String JSONB = "jsonb";

    /** Null if the property is not set. */
    private final String name;
    /** Both are null for the built-in JSON-B. */
    private final BeanManager beans;
    private final Bean<?> bean;
    private final Set<String> warnings = ConcurrentHashMap.newKeySet();

    /** A use of the mapper. Closing it destroys a mapper of the dependent scope. */
    record Lease(CheckedJson json, Runnable release) implements AutoCloseable {

        @Override
        public void close() {
            json.close();
            release.run();
        }
    }

    /** @throws IllegalArgumentException if the application has no such bean, or several */
    MapperChoice(String name, ClassLoader application) {
        this.name = name;
        this.beans = isBuiltIn(name) ? null : beanManager().orElseThrow(
                () -> new IllegalArgumentException("jsonMapper=" + name + " selects a CDI bean, but the application has no BeanManager"));
        this.bean = beans == null ? null : resolve(candidates(application));
    }

    /** False if the choice needs CDI, and the calling thread has none. */
    static boolean isPossibleNow(String name) {
        return isBuiltIn(name) || beanManager().isPresent();
    }

    private static boolean isBuiltIn(String name) {
        return name == null || name.equals(CheckedJson.BUILT_IN);
    }

    private static Optional<BeanManager> beanManager() {
        try {
            return Optional.of(InitialContext.<BeanManager>doLookup("java:comp/BeanManager"));
        } catch (NamingException unbound) { // a server may activate a message-driven bean without its naming context
            try {
                return Optional.of(CDI.current().getBeanManager());
            } catch (IllegalStateException e) {
                LOG.log(Level.DEBUG, "This thread has no BeanManager", e);
                return Optional.empty();
            }
        }
    }

    private Set<Bean<?>> candidates(ClassLoader application) {
        if (!name.equals(JACKSON)) {
            return name.equals(JSONB) ? beans.getBeans(Jsonb.class) : beans.getBeans(name);
        }
        Set<Bean<?>> found = new HashSet<>();
        for (String className : CheckedJson.OBJECT_MAPPERS) {
            try {
                found.addAll(beans.getBeans(Class.forName(className, false, application)));
            } catch (ClassNotFoundException e) {
                LOG.log(Level.DEBUG, "No bean of type " + className + " is looked up, because the application lacks that version of Jackson");
            }
        }
        return found;
    }

    private Bean<?> resolve(Set<Bean<?>> candidates) {
        if (candidates.isEmpty()) {
            throw new IllegalArgumentException("jsonMapper=" + name + switch (name) {
                case JACKSON -> " needs a CDI bean of type ObjectMapper. Add a method with @Produces that returns the application's mapper";
                case JSONB -> " needs a CDI bean of type Jsonb. Add a method with @Produces that returns the application's Jsonb";
                default -> " names no CDI bean. Use jackson, jsonb, builtin, or the name of a mapper that has @Named";
            });
        }
        try {
            return beans.resolve(candidates);
        } catch (AmbiguousResolutionException e) {
            throw new IllegalArgumentException("jsonMapper=" + name + " matches several CDI beans: " + candidates
                    + ". Give one a name with @Named, and set jsonMapper to that name", e);
        }
    }

    /** @throws IllegalArgumentException if the bean is not a mapper, cannot be created, or does not support the mode */
    Lease open(JsonMode mode) {
        if (bean == null) {
            return new Lease(new CheckedJson(name, mode), () -> { });
        }
        CreationalContext<?> creation = beans.createCreationalContext(bean);
        try {
            Object mapper = beans.isNormalScope(bean.getScope()) ? sharedInstance(bean) : beans.getReference(bean, Object.class, creation);
            LOG.log(Level.DEBUG, "jsonMapper=" + name + " selects " + mapper);
            return new Lease(new CheckedJson(mapper, mode), creation::release);
        } catch (RuntimeException e) {
            creation.release();
            throw new IllegalArgumentException("jsonMapper=" + name + " cannot be used: " + DeadLetters.message(e), e);
        }
    }

    /** An {@code ObjectMapper} has final methods, so its client proxy is not one. The application's context destroys the instance. */
    private <T> T sharedInstance(Bean<T> scoped) {
        if (scoped.getScope() != ApplicationScoped.class) {
            throw new IllegalArgumentException("its scope @" + scoped.getScope().getSimpleName()
                    + " may end before the application. Use @ApplicationScoped, @Singleton or @Dependent");
        }
        return beans.getContext(ApplicationScoped.class).get(scoped, beans.createCreationalContext(scoped));
    }

    /** Logs once that the type is written for Jackson, unless the application has chosen a mapper. */
    void warnOfJackson(CheckedJson json, String owner, Type type) {
        json.warning(type).filter(warnings::add).ifPresent(warning -> LOG.log(Level.WARNING,
                owner + ": " + warning + ". The config " + CONFIG_KEY + " sets jsonMapper for the whole application"));
    }
}
