package org.milena.web;

import jakarta.annotation.PostConstruct;
import jakarta.annotation.Resource;
import jakarta.ejb.EJB;
import jakarta.enterprise.concurrent.ManagedExecutorService;
import jakarta.inject.Inject;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.milena.broker.Broker;
import org.milena.broker.api.Configuration;
import org.milena.broker.api.Monitoring;
import org.milena.broker.api.TopicRestores;
import org.milena.broker.api.access.AuditTrail;
import org.milena.broker.api.access.Role;
import org.milena.broker.api.access.SplitTransactions;
import org.milena.broker.api.access.User;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.operation.Operations;
import org.milena.web.login.CurrentUser;
import org.milena.web.service.Service;
import org.milena.web.service.ServiceReport;
import org.milena.web.service.ServiceReports;

/** The beans of one page request, wired to an embedded broker as the application server would. Use it with {@link FacesRequest.Extension}. */
public final class PageBeans {

    /** The user that every embedded broker has. */
    public static final User ADMINISTRATOR = new User("anna", Role.ADMINISTRATOR, List.of(), List.of(), false);

    private final Map<Class<?>, Object> beans = new HashMap<>();
    private final Clock clock;

    public PageBeans(Broker broker, String url) {
        this(broker, url, ADMINISTRATOR, Locale.ENGLISH);
    }

    /** Begins the request, at the time of the broker's clock. */
    public PageBeans(Broker broker, String url, User user, Locale locale) {
        FacesRequest.begin(url, locale);
        clock = Clock.fixed(Instant.ofEpochMilli(broker.environment().platform().clock().millis()), ZoneOffset.UTC);
        for (Method accessor : Operations.class.getMethods()) {
            if (accessor.getParameterCount() == 0 && accessor.getReturnType().isInterface()) {
                beans.put(accessor.getReturnType(), call(accessor, broker.operations()));
            }
        }
        beans.put(Monitoring.class, broker.monitoring());
        beans.put(TopicRestores.class, broker.topicRestores());
        beans.put(SplitTransactions.class, broker.access().splits());
        beans.put(AuditTrail.class, broker.access().trail());
        beans.put(Configuration.class, Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {Configuration.class},
                (proxy, nodeId, arguments) -> broker.config().get().nodeId()));
        beans.put(ManagedExecutorService.class, Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {ManagedExecutorService.class},
                (proxy, execute, arguments) -> {
                    ((Runnable) arguments[0]).run();
                    return null;
                }));
        beans.put(ServiceReports.class, new ServiceReports() {
            @Override
            public Optional<ServiceReport> of(Service service) {
                return Optional.empty();
            }
        });
        CurrentUser me = new CurrentUser() {
            @Override
            public User getUser() {
                return user;
            }

            @Override
            public Caller caller() {
                return new Caller(user.name(), Caller.Origin.CONSOLE, null);
            }
        };
        beans.put(CurrentUser.class, me);
        inject(CurrentUser.class, me);
    }

    /** Replaces a bean, before the first {@link #get}. */
    public <T> PageBeans with(Class<T> type, T bean) {
        beans.put(type, bean);
        return this;
    }

    /** Returns null for an interface that only the application server implements. */
    public <T> T get(Class<T> type) {
        if (!beans.containsKey(type) && !type.isInterface()) {
            try {
                beans.put(type, type.getDeclaredConstructor().newInstance());
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException("Cannot create " + type, e);
            }
            inject(type, beans.get(type));
            Stream.of(type.getDeclaredMethods()).filter(method -> method.isAnnotationPresent(PostConstruct.class))
                    .forEach(method -> call(method, beans.get(type)));
        }
        return type.cast(beans.get(type));
    }

    private void inject(Class<?> type, Object bean) {
        for (Field field : type.getDeclaredFields()) {
            boolean isClock = field.getType() == Clock.class;
            if (isClock || Stream.of(EJB.class, Inject.class, Resource.class).anyMatch(field::isAnnotationPresent)) {
                field.setAccessible(true);
                try {
                    field.set(bean, isClock ? clock : get(field.getType()));
                } catch (IllegalAccessException e) {
                    throw new IllegalStateException("Cannot inject " + field, e);
                }
            }
        }
    }

    private static Object call(Method method, Object target) {
        try {
            method.setAccessible(true);
            return method.invoke(target);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("Cannot call " + method, e);
        }
    }
}
