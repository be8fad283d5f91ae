package org.milena.cdi.runtime;

import jakarta.enterprise.inject.spi.Annotated;
import jakarta.enterprise.inject.spi.AnnotatedMethod;
import jakarta.enterprise.inject.spi.AnnotatedType;
import jakarta.enterprise.inject.spi.Bean;
import java.lang.annotation.Annotation;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.milena.cdi.OnRecord;
import org.milena.cdi.Topic;

/**
 * Finds the methods that an interceptor retries inside one transaction, which then commits the sends of every attempt. MicroProfile Fault Tolerance
 * runs inside {@code @Transactional} and inside the transaction of an enterprise bean. Annotations are known by name, because a server need not
 * have them.
 */
final class RetryCheck {

    /** Of MicroProfile, SmallRye and their imitations. */
    private static final Set<String> RETRIES = Set.of("Retry", "Retryable", "ApplyGuard", "ApplyFaultTolerance");
    private static final Set<String> TRANSACTION_ATTRIBUTES = Set.of("Transactional", "TransactionAttribute");
    private static final Set<String> WITHOUT_TRANSACTION = Set.of("NOT_SUPPORTED", "NEVER");

    private RetryCheck() {
    }

    /** Returns a warning for each such listener, and for each such method of a bean that has a transactional sender. */
    static List<String> warnings(Bean<?> bean, AnnotatedType<?> type, boolean sessionBean) {
        boolean sends = bean.getInjectionPoints().stream().flatMap(point -> point.getQualifiers().stream())
                .anyMatch(qualifier -> qualifier instanceof Topic topic && topic.transactional());
        return type.getMethods().stream().filter(method -> sends || method.isAnnotationPresent(OnRecord.class))
                .filter(RetryCheck::isIntercepted).flatMap(method -> check(type, method, sessionBean)).sorted().toList();
    }

    private static boolean isIntercepted(AnnotatedMethod<?> method) {
        int modifiers = method.getJavaMember().getModifiers();
        return !Modifier.isPrivate(modifiers) && !Modifier.isStatic(modifiers) && !method.getJavaMember().isBridge();
    }

    private static Stream<String> check(AnnotatedType<?> type, AnnotatedMethod<?> method, boolean sessionBean) {
        Annotation retry = find(RETRIES, method, type);
        if (retry == null) {
            return Stream.empty();
        }
        String event = ListenerMethod.describe(type.getJavaClass(), method.getJavaMember()) + " has @" + retry.annotationType().getSimpleName()
                + ", which repeats it inside one transaction. The sends of failed attempts are then committed too. ";
        OnRecord listener = method.getAnnotation(OnRecord.class);
        if (listener != null) {
            return listener.transactional() ? Stream.of("Listener " + event + "Remove that, and set deliveryCountLimit and redeliveryBackoffMs")
                    : Stream.empty();
        }
        Annotation attribute = find(TRANSACTION_ATTRIBUTES, method, type);
        boolean transactional = attribute == null ? sessionBean : !WITHOUT_TRANSACTION.contains(ListenerMethod.value(attribute));
        return transactional ? Stream.of("Method " + event + "If it sends, move the retry to a caller that has no transaction") : Stream.empty();
    }

    private static Annotation find(Set<String> simpleNames, Annotated method, Annotated type) {
        return Stream.concat(method.getAnnotations().stream(), type.getAnnotations().stream())
                .filter(annotation -> simpleNames.contains(annotation.annotationType().getSimpleName())).findFirst().orElse(null);
    }
}
