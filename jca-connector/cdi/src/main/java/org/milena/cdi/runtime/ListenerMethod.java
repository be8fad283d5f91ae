package org.milena.cdi.runtime;

import jakarta.enterprise.context.ConversationScoped;
import jakarta.enterprise.context.SessionScoped;
import jakarta.enterprise.inject.spi.AnnotatedMethod;
import jakarta.enterprise.inject.spi.AnnotatedType;
import jakarta.enterprise.inject.spi.Bean;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.milena.cdi.OnRecord;

/**
 * A checked {@link OnRecord} method of a bean.
 *
 * @param viewType            the bean type through which it is called
 * @param callable            the method in that type
 * @param transactionConflict the annotation by which it would leave the transaction of its delivery, or null
 */
record ListenerMethod(String name, String description, Bean<?> bean, Type viewType, Method callable, ListenerSignature signature,
                      Map<String, String> properties, String transactionConflict) {

    private static final Set<String> JOINING = Set.of("REQUIRED", "MANDATORY", "SUPPORTS");
    private static final Set<String> TRANSACTION_ATTRIBUTES = Set.of("jakarta.transaction.Transactional", "jakarta.ejb.TransactionAttribute");

    /** The annotated methods of a type, without those that another annotated one overrides. */
    static <T> List<AnnotatedMethod<? super T>> findIn(AnnotatedType<T> type) {
        List<AnnotatedMethod<? super T>> annotated = type.getMethods().stream()
                .filter(method -> method.isAnnotationPresent(OnRecord.class) && !method.getJavaMember().isBridge()).toList();
        return annotated.stream().filter(method -> annotated.stream().noneMatch(other -> overrides(other.getJavaMember(), method.getJavaMember())))
                .toList();
    }

    private static boolean overrides(Method one, Method other) {
        return one.getDeclaringClass() != other.getDeclaringClass() && other.getDeclaringClass().isAssignableFrom(one.getDeclaringClass())
                && hasSameSignature(one, other);
    }

    private static boolean hasSameSignature(Method one, Method other) {
        return one.getName().equals(other.getName()) && Arrays.equals(one.getParameterTypes(), other.getParameterTypes());
    }

    static String describe(Class<?> beanClass, Method method) {
        return beanClass.getName() + "." + method.getName();
    }

    /**
     * @param sessionBean whether the bean is an enterprise bean
     * @throws IllegalArgumentException with the remedy, if the method cannot be a listener
     */
    static ListenerMethod of(Bean<?> bean, AnnotatedType<?> type, AnnotatedMethod<?> annotated, boolean sessionBean) {
        Method method = annotated.getJavaMember();
        Class<?> beanClass = bean.getBeanClass();
        checkAccess(method, beanClass, sessionBean);
        if (bean.getScope() == SessionScoped.class || bean.getScope() == ConversationScoped.class
                || bean.getScope().getName().startsWith("jakarta.faces.")) {
            throw new IllegalArgumentException("Its bean is @" + bean.getScope().getSimpleName() + ", which is not active during a delivery."
                    + " Make it @ApplicationScoped");
        }
        List<Annotation> effective = Stream.concat(annotated.getAnnotations().stream(), type.getAnnotations().stream()).toList();
        if (effective.stream().anyMatch(each -> each.annotationType().getSimpleName().equals("Asynchronous"))) {
            throw new IllegalArgumentException("It is @Asynchronous, so its record would count as processed before it has run. Remove that, and"
                    + " raise maxConcurrency or set queue = true");
        }
        ListenerSignature signature = ListenerSignature.of(method, bean.getTypes());
        OnRecord annotation = annotated.getAnnotation(OnRecord.class);
        String name = annotation.name().isEmpty() ? beanClass.getSimpleName() + "." + method.getName() : annotation.name();
        for (Type view : bean.getTypes()) {
            Method callable = callable(view instanceof ParameterizedType generic ? generic.getRawType() : view, method);
            if (callable != null) {
                callable.setAccessible(true);
                return new ListenerMethod(name, describe(beanClass, method), bean, view, callable, signature, Attributes.of(annotation),
                        transactionConflict(effective));
            }
        }
        throw new IllegalArgumentException("It is in none of its bean's types. Add it to the business interface, or remove @Typed");
    }

    /** A proxy cannot forward such a method, which would then run on the proxy's own empty fields. */
    private static void checkAccess(Method method, Class<?> beanClass, boolean sessionBean) {
        int modifiers = method.getModifiers();
        if (Modifier.isPrivate(modifiers) || Modifier.isStatic(modifiers) || Modifier.isFinal(modifiers)) {
            throw new IllegalArgumentException("It must not be private, static or final");
        }
        if (!Modifier.isPublic(modifiers) && sessionBean) {
            throw new IllegalArgumentException("It belongs to an enterprise bean. Make it public");
        }
        if (!Modifier.isPublic(modifiers) && !method.getDeclaringClass().getPackageName().equals(beanClass.getPackageName())) {
            throw new IllegalArgumentException("It is inherited from another package. Make it public");
        }
    }

    private static Method callable(Type view, Method method) {
        if (!(view instanceof Class<?> type)) {
            return null;
        }
        return method.getDeclaringClass().isAssignableFrom(type) ? method
                : Arrays.stream(type.getMethods()).filter(each -> type.isInterface() && hasSameSignature(each, method)).findAny().orElse(null);
    }

    /** @param effective the method's annotations, and then those of its class. By name, because a server need not have enterprise beans */
    private static String transactionConflict(List<Annotation> effective) {
        if (effective.stream().anyMatch(each -> isNamed(each, "jakarta.ejb.TransactionManagement") && value(each).equals("BEAN"))) {
            return "@TransactionManagement(BEAN)";
        }
        return effective.stream().filter(each -> TRANSACTION_ATTRIBUTES.contains(each.annotationType().getName())).findFirst()
                .filter(each -> !JOINING.contains(value(each))).map(each -> "@" + each.annotationType().getSimpleName() + "(" + value(each) + ")")
                .orElse(null);
    }

    private static boolean isNamed(Annotation annotation, String type) {
        return annotation.annotationType().getName().equals(type);
    }

    static String value(Annotation annotation) {
        try {
            return annotation.annotationType().getMethod("value").invoke(annotation).toString();
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(annotation + " cannot be read", e);
        }
    }
}
