package org.milena.setup.wildfly;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.util.Arrays;
import java.util.Map;
import java.util.function.BiPredicate;
import org.jboss.as.ee.component.InjectionSource;
import org.jboss.as.ee.resource.definition.ResourceDefinitionInjectionSource;
import org.jboss.as.naming.ManagedReferenceFactory;
import org.jboss.as.server.deployment.Attachments;
import org.jboss.as.server.deployment.DeploymentPhaseContext;
import org.jboss.as.server.deployment.DeploymentUnit;
import org.jboss.as.server.deployment.DeploymentUnitProcessingException;
import org.jboss.modules.Module;
import org.jboss.modules.ModuleLoadException;
import org.jboss.msc.inject.Injector;
import org.jboss.msc.service.ServiceBuilder;

/**
 * A connection factory that an application defines. WildFly creates its pool, and would load the adapter's classes from the application's module.
 * It is given the adapter's module instead, so the application needs no dependency on the adapter.
 */
final class DefinedFactory extends InjectionSource {

    private static final Logger LOG = System.getLogger(DefinedFactory.class.getName());
    private static final String FACTORY_CLASS = "org.milena.jms.ra.JmsManagedConnectionFactory";

    private final InjectionSource definition;
    private final boolean portable;

    /** @param portable whether the application has named no adapter, so that its properties may be another provider's */
    DefinedFactory(InjectionSource definition, boolean portable) {
        this.definition = definition;
        this.portable = portable;
    }

    @Override
    @SuppressWarnings("deprecation") // WildFly's signature has the deprecated Injector.
    public void getResourceValue(ResolutionContext context, ServiceBuilder<?> binder, DeploymentPhaseContext phase,
            Injector<ManagedReferenceFactory> injector) throws DeploymentUnitProcessingException {
        Module adapter;
        try {
            adapter = phase.getDeploymentUnit().getAttachment(Attachments.SERVICE_MODULE_LOADER).loadModule(DefinitionsProcessor.ADAPTER_MODULE);
        } catch (ModuleLoadException e) {
            throw new DeploymentUnitProcessingException("The application defines a JMS connection factory. Deploy milena-jms.rar first.", e);
        }
        DeploymentUnit unit = overriding(DeploymentUnit.class, phase.getDeploymentUnit(),
                (method, arguments) -> method.equals("getAttachment") && arguments[0] == Attachments.MODULE, adapter);
        DeploymentPhaseContext view = overriding(DeploymentPhaseContext.class, phase,
                (method, arguments) -> method.equals("getDeploymentUnit"), unit);
        try {
            copy(context, adapter.getClassLoader()).getResourceValue(context, binder, view, injector);
        } catch (ReflectiveOperationException e) {
            throw new DeploymentUnitProcessingException("Milena cannot read the JMS definitions of this version of WildFly. "
                    + "Remove the connection factory from the application, and bind its name in the server.", e);
        }
    }

    /**
     * WildFly names the services of a pool after the JNDI name alone, so two applications could not both define {@code java:app/jms/factory}. The
     * copy's name includes the scope. The name that is bound does not come from it.
     */
    private InjectionSource copy(ResolutionContext context, ClassLoader adapter) throws ReflectiveOperationException {
        String jndiName = ((ResourceDefinitionInjectionSource) definition).getJndiName();
        InjectionSource copy = definition.getClass().getConstructor(String.class)
                .newInstance(DefinedDestination.isGlobal(jndiName) ? jndiName : jndiName + "@" + DefinedDestination.scope(jndiName, context));
        for (Field each : definition.getClass().getDeclaredFields()) {
            if (!Modifier.isStatic(each.getModifiers())) {
                each.setAccessible(true);
                each.set(copy, each.get(definition));
            }
        }
        Map<String, String> properties = DefinitionsProcessor.properties(copy);
        Class<?> factory = adapter.loadClass(FACTORY_CLASS);
        DefinitionsProcessor.properties(definition).forEach((name, value) -> {
            if (!portable || isKnown(factory, name)) {
                properties.put(name, value);
            } else {
                LOG.log(Level.WARNING, "The connection factory {0} leads to Milena, which ignores its property {1}", jndiName, name);
            }
        });
        return copy;
    }

    /** WildFly fails a deployment for a property that the factory lacks, such as Artemis' {@code connectors}. It reads the prefixed ones itself. */
    private static boolean isKnown(Class<?> factory, String property) {
        return property.matches("(ra|mcf|ironjacamar)\\..*")
                || Arrays.stream(factory.getMethods()).anyMatch(each -> each.getName().equalsIgnoreCase("set" + property));
    }

    /** A view of the target in which the matching calls return another result. */
    private static <T> T overriding(Class<T> type, T target, BiPredicate<String, Object[]> calls, Object result) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> {
            try {
                return calls.test(method.getName(), arguments) ? result : method.invoke(target, arguments);
            } catch (InvocationTargetException e) {
                throw e.getCause();
            }
        }));
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof DefinedFactory that && definition.equals(that.definition);
    }

    @Override
    public int hashCode() {
        return definition.hashCode();
    }
}
