package org.milena.test;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ExtensionContext.Store;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.TestInstanceFactoryContext;
import org.junit.jupiter.api.extension.TestInstancePreConstructCallback;
import org.junit.platform.commons.support.AnnotationSupport;

/** Implements {@link MilenaTest}. The lease is stored in the context of the innermost annotated class, under that context's id. */
final class MilenaTestExtension implements TestInstancePreConstructCallback, BeforeAllCallback, AfterAllCallback, ParameterResolver {

    private static final Namespace NAMESPACE = Namespace.create(MilenaTestExtension.class);

    /** With {@code Lifecycle.PER_CLASS}, JUnit creates the instance before {@link #beforeAll}, and Spring its application context. */
    @Override
    public void preConstructTestInstance(TestInstanceFactoryContext factory, ExtensionContext context) {
        broker(context);
    }

    @Override
    public void beforeAll(ExtensionContext context) {
        broker(context);
    }

    @Override
    public void afterAll(ExtensionContext context) {
        BrokerLease lease = context.getStore(NAMESPACE).remove(context.getUniqueId(), BrokerLease.class);
        if (lease != null) {
            lease.end();
        }
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return parameter.getParameter().getType() == TestBroker.class;
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        return broker(context);
    }

    private static TestBroker broker(ExtensionContext context) {
        Optional<MilenaTest> annotation = AnnotationSupport.findAnnotation(context.getElement(), MilenaTest.class);
        if (annotation.isEmpty()) {
            return broker(context.getParent().orElseThrow());
        }
        Store store = context.getStore(NAMESPACE);
        BrokerLease lease = store.get(context.getUniqueId(), BrokerLease.class);
        if (lease == null) {
            Map<String, String> configs = parse(annotation.get().configs());
            lease = BrokerLease.begin(annotation.get().shared() && configs.isEmpty() ? TestBroker.shared() : TestBroker.start(configs));
            store.put(context.getUniqueId(), lease);
        }
        return lease.broker();
    }

    static Map<String, String> parse(String... entries) {
        Map<String, String> configs = new HashMap<>();
        for (String entry : entries) {
            String[] parts = entry.split("=", 2);
            if (parts.length < 2) {
                throw new ExtensionConfigurationException("A config of @MilenaTest has the form name=value, not \"" + entry + "\"");
            }
            configs.put(parts[0].strip(), parts[1].strip());
        }
        return configs;
    }
}
