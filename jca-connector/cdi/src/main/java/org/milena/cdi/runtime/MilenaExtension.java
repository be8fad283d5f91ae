package org.milena.cdi.runtime;

import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.spi.AfterBeanDiscovery;
import jakarta.enterprise.inject.spi.AnnotatedMethod;
import jakarta.enterprise.inject.spi.AnnotatedType;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.enterprise.inject.spi.BeforeShutdown;
import jakarta.enterprise.inject.spi.DefinitionException;
import jakarta.enterprise.inject.spi.Extension;
import jakarta.enterprise.inject.spi.InjectionPoint;
import jakarta.enterprise.inject.spi.ProcessInjectionPoint;
import jakarta.enterprise.inject.spi.ProcessManagedBean;
import jakarta.enterprise.inject.spi.ProcessSessionBean;
import java.lang.System.Logger.Level;
import java.lang.annotation.Annotation;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import org.milena.cdi.DeclareTopic;
import org.milena.cdi.Sender;

/** Collects an application's listeners, senders and declared topics, and fails the deployment for the mistakes that need no adapter to find. */
public class MilenaExtension implements Extension {

    private static final System.Logger LOG = System.getLogger(MilenaExtension.class.getName());

    private final Map<String, ListenerMethod> listeners = new ConcurrentSkipListMap<>();
    private final Map<SenderDefinition.Key, SenderDefinition> senders = new ConcurrentHashMap<>();
    private final Set<Class<?>> declaringClasses = ConcurrentHashMap.newKeySet();
    private final Queue<InjectionPoint> sendersWithoutTopic = new ConcurrentLinkedQueue<>();
    private final Queue<String> mistakes = new ConcurrentLinkedQueue<>();
    private volatile Runnable shutdown = () -> { };

    <T> void collectBean(@Observes ProcessManagedBean<T> event) {
        AnnotatedType<T> type = event.getAnnotatedBeanClass();
        if (type.getJavaClass().getAnnotationsByType(DeclareTopic.class).length > 0) {
            declaringClasses.add(type.getJavaClass());
        }
        RetryCheck.warnings(event.getBean(), type, event instanceof ProcessSessionBean).forEach(warning -> LOG.log(Level.WARNING, warning));
        for (AnnotatedMethod<? super T> method : ListenerMethod.findIn(type)) {
            try {
                ListenerMethod listener = ListenerMethod.of(event.getBean(), type, method, event instanceof ProcessSessionBean);
                ListenerMethod other = listeners.putIfAbsent(listener.name(), listener);
                if (other != null) {
                    throw new IllegalArgumentException("It has the same name as " + other.description() + ". Set name in @OnRecord");
                }
            } catch (IllegalArgumentException e) {
                mistakes.add("Listener " + ListenerMethod.describe(type.getJavaClass(), method.getJavaMember()) + ": " + e.getMessage());
            }
        }
    }

    void collectSender(@Observes ProcessInjectionPoint<?, ?> event) {
        InjectionPoint point = event.getInjectionPoint();
        Type type = point.getType() instanceof ParameterizedType generic ? generic.getRawType() : point.getType();
        if (type != Sender.class || point.isDelegate()) {
            return;
        }
        try {
            SenderDefinition sender = SenderDefinition.of(point);
            if (sender == null) {
                sendersWithoutTopic.add(point);
            } else {
                register(sender);
            }
        } catch (IllegalArgumentException e) {
            mistakes.add("Sender " + SenderDefinition.locate(point) + ": " + e.getMessage());
        }
    }

    void reportMistakes(@Observes AfterBeanDiscovery event, BeanManager beans) {
        for (InjectionPoint point : sendersWithoutTopic) {
            if (beans.getBeans(point.getType(), point.getQualifiers().toArray(Annotation[]::new)).isEmpty()) {
                mistakes.add("Sender " + SenderDefinition.locate(point) + ": It has no topic. Add @Topic(\"...\")");
            }
        }
        mistakes.stream().sorted().forEach(mistake -> event.addDefinitionError(new DefinitionException(mistake)));
    }

    /** This follows the destruction of the beans, which may still send. */
    void shutDown(@Observes BeforeShutdown event) {
        shutdown.run();
    }

    void atShutdown(Runnable action) {
        shutdown = action;
    }

    /** Also for a sender that is looked up at run time. Returns the definition that it shares. */
    SenderDefinition register(SenderDefinition sender) {
        return senders.computeIfAbsent(sender.key(), absent -> sender);
    }

    /** @param owner null for any module */
    SenderDefinition sender(String id, Class<?> owner) {
        return owner != null ? senders.get(new SenderDefinition.Key(owner.getClassLoader(), id))
                : senders.values().stream().filter(sender -> sender.id().equals(id)).findAny().orElse(null);
    }

    Collection<SenderDefinition> senders() {
        return senders.values();
    }

    /** Sorted by name. */
    List<ListenerMethod> listeners() {
        return List.copyOf(listeners.values());
    }

    /** The classes that have {@link DeclareTopic}. A web module adds those that are not beans. */
    Collection<Class<?>> declaringClasses() {
        return declaringClasses;
    }
}
