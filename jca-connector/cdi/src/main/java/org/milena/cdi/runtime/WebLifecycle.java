package org.milena.cdi.runtime;

import jakarta.enterprise.inject.Alternative;
import jakarta.enterprise.inject.Vetoed;
import jakarta.enterprise.inject.spi.CDI;
import jakarta.servlet.ServletContainerInitializer;
import jakarta.servlet.ServletContext;
import jakarta.servlet.ServletContextEvent;
import jakarta.servlet.ServletContextListener;
import jakarta.servlet.annotation.HandlesTypes;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.milena.cdi.DeclareTopic;
import org.milena.cdi.OnRecord;

/**
 * Hands the listeners of a web module to the adapter, which starts them when the whole application has started, and stops them before the module's
 * shutdown. It also refuses {@link OnRecord} in a class that is not a bean, which CDI would never show to an extension.
 */
@HandlesTypes({OnRecord.class, DeclareTopic.class, DeclareTopic.List.class})
public class WebLifecycle implements ServletContainerInitializer {

    private static final String INSTALLED = WebLifecycle.class.getName();

    /** False if the module's {@code absolute-ordering} leaves out the initializers of this library. */
    static boolean isInstalledIn(ServletContext context) {
        return context.getAttribute(INSTALLED) != null;
    }

    @Override
    public void onStartup(Set<Class<?>> annotated, ServletContext context) {
        context.setAttribute(INSTALLED, Boolean.TRUE);
        context.addListener(new StartAndStop(annotated == null ? Set.of() : Set.copyOf(annotated)));
    }

    private static final class StartAndStop implements ServletContextListener {

        private final Set<Class<?>> annotated;
        private ApplicationRuntime runtime;

        private StartAndStop(Set<Class<?>> annotated) {
            this.annotated = annotated;
        }

        @Override
        public void contextInitialized(ServletContextEvent event) {
            ApplicationRuntime found = CDI.current().select(ApplicationRuntime.class).get();
            annotated.forEach(type -> requireBean(type, found.extension().listeners()));
            annotated.stream().filter(type -> type.getAnnotationsByType(DeclareTopic.class).length > 0)
                    .forEach(found.extension().declaringClasses()::add);
            found.start(event.getServletContext().getContextPath());
            runtime = found;
        }

        private static void requireBean(Class<?> type, List<ListenerMethod> listeners) {
            Method method = Arrays.stream(type.getDeclaredMethods()).filter(each -> each.isAnnotationPresent(OnRecord.class)).findAny().orElse(null);
            if (method == null || type.isAnnotationPresent(Alternative.class) || type.isAnnotationPresent(Vetoed.class)
                    || listeners.stream().anyMatch(listener -> type.isAssignableFrom(listener.bean().getBeanClass()))) {
                return;
            }
            String place = "Listener " + ListenerMethod.describe(type, method);
            if (Modifier.isAbstract(method.getModifiers())) {
                throw new IllegalStateException(place + ": It is abstract, so it would never be called. Put @OnRecord on the method of the bean");
            }
            if (!Modifier.isAbstract(type.getModifiers())) {
                throw new IllegalStateException(place + ": Its class is not a CDI bean, so it would never be called. Make the class"
                        + " @ApplicationScoped, or @Vetoed to disable it");
            }
        }

        @Override
        public void contextDestroyed(ServletContextEvent event) {
            if (runtime != null) {
                runtime.stopListeners();
            }
        }
    }
}
