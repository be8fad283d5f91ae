package org.milena.broker.api.application;

import jakarta.ejb.EJBException;
import jakarta.ejb.NoSuchEJBException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import org.milena.broker.api.TransactionsUnavailableException;
import org.milena.broker.api.operation.OperationException;
import org.milena.broker.api.operation.RecordCursor;

/**
 * Forwards the calls of an application to one of the broker's enterprise beans. Each call looks the bean up, so the application may start before
 * Milena's EAR, and keeps none of its classes when it is redeployed. Thread-safe.
 */
final class BeanProxy implements InvocationHandler {

    private static final String MODULE = "java:global/milena/milena-ejb-broker/";
    private static final int BROKER_NOT_AVAILABLE = 8;
    private static final int UNSUPPORTED_VERSION = 35;

    private final Class<?> type;
    private final Lookup lookup;

    /** Finds the bean, which implements the broker's copy of the interface. */
    @FunctionalInterface
    interface Lookup {
        Object find() throws NamingException;
    }

    private BeanProxy(Class<?> type, Lookup lookup) {
        this.type = type;
        this.lookup = lookup;
    }

    /** For a bean that is named like its interface. */
    static <T> T of(Class<T> type) {
        return of(type, type.getSimpleName());
    }

    static <T> T of(Class<T> type, String beanName) {
        return of(type, () -> InitialContext.doLookup(MODULE + beanName + "!" + type.getName()));
    }

    static <T> T of(Class<T> type, Lookup lookup) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, new BeanProxy(type, lookup)));
    }

    @Override
    public Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
        if (method.getDeclaringClass() == Object.class) {
            return switch (method.getName()) {
                case "equals" -> proxy == arguments[0];
                case "hashCode" -> System.identityHashCode(proxy);
                default -> "Milena's " + type.getSimpleName();
            };
        }
        try {
            return forward(method, arguments == null ? new Object[0] : arguments);
        } catch (RuntimeException e) {
            if (method.getReturnType() == CompletionStage.class) {
                return CompletableFuture.failedFuture(e);
            }
            boolean declared = List.of(method.getExceptionTypes()).contains(TransactionsUnavailableException.class);
            throw declared ? new TransactionsUnavailableException(e.getMessage(), e) : e;
        }
    }

    private Object forward(Method method, Object[] arguments) throws Throwable {
        Object bean = findBean();
        Class<?> brokerType = Arrays.stream(bean.getClass().getInterfaces()).filter(each -> each.getName().equals(type.getName())).findFirst()
                .orElseThrow(() -> new IllegalStateException(bean.getClass() + " does not implement " + type.getName()));
        ValueCopier toBroker = new ValueCopier(brokerType.getClassLoader());
        ValueCopier toApplication = new ValueCopier(type.getClassLoader());
        try {
            Method target = brokerType.getMethod(method.getName(), toBroker.types(method.getParameterTypes()));
            Object result = target.invoke(bean, toBroker.copyAll(arguments));
            return result instanceof CompletionStage<?> stage ? copyOutcome(stage, toApplication) : toApplication.copy(result);
        } catch (InvocationTargetException e) {
            if (isRefusalOfContainer(e.getCause())) {
                throw unavailable(e.getCause());
            }
            throw toApplication.copyFailure(e.getCause());
        } catch (ReflectiveOperationException e) {
            throw incompatible(e);
        }
    }

    private Object findBean() {
        try {
            return lookup.find();
        } catch (NamingException e) {
            throw unavailable(e);
        }
    }

    /** Whether the bean is stopping or has failed to start. An exception of the bean's own code would be the cause. */
    private static boolean isRefusalOfContainer(Throwable failure) {
        return failure instanceof NoSuchEJBException || (failure instanceof EJBException && failure.getCause() == null);
    }

    private OperationException unavailable(Throwable cause) {
        OperationException failure = new OperationException(BROKER_NOT_AVAILABLE, "BROKER_NOT_AVAILABLE", true,
                type.getSimpleName() + " is not available. Deploy milena.ear in this server, or wait until it has started");
        failure.initCause(cause);
        return failure;
    }

    private CompletionStage<Object> copyOutcome(CompletionStage<?> stage, ValueCopier toApplication) {
        CompletableFuture<Object> copied = new CompletableFuture<>();
        stage.whenComplete((value, failure) -> {
            try {
                if (failure == null) {
                    RecordCursor cursor = CopyingCursor.of(value, toApplication).orElse(null);
                    copied.complete(cursor != null ? cursor : toApplication.copy(value));
                } else {
                    copied.completeExceptionally(toApplication.copyFailure(failure));
                }
            } catch (ReflectiveOperationException | RuntimeException | LinkageError e) {
                copied.completeExceptionally(incompatible(e));
            }
        });
        return copied;
    }

    private OperationException incompatible(Throwable cause) {
        OperationException failure = new OperationException(UNSUPPORTED_VERSION, "UNSUPPORTED_VERSION", false, "The application and the broker "
                + "have different versions of " + type.getSimpleName() + " (" + cause + "). Bundle the milena-broker-api of the broker's release");
        failure.initCause(cause);
        return failure;
    }
}
