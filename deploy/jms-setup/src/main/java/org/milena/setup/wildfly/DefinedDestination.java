package org.milena.setup.wildfly;

import java.util.Objects;
import org.jboss.as.ee.component.InjectionSource;
import org.jboss.as.naming.ImmediateManagedReference;
import org.jboss.as.naming.ManagedReferenceFactory;
import org.jboss.as.server.deployment.Attachments;
import org.jboss.as.server.deployment.DeploymentPhaseContext;
import org.jboss.modules.ModuleLoadException;
import org.jboss.modules.ModuleLoader;
import org.jboss.msc.inject.Injector;
import org.jboss.msc.service.ServiceBuilder;

/** A destination that an application defines. Its class comes from the adapter, whose libraries the application therefore does not see. */
final class DefinedDestination extends InjectionSource {

    private final String jndiName;
    private final String name;
    private final boolean queue;

    /** @param name empty if the definition has none */
    DefinedDestination(String jndiName, String name, boolean queue) {
        this.jndiName = jndiName;
        this.name = name;
        this.queue = queue;
    }

    @Override
    @SuppressWarnings("deprecation") // WildFly's signature has the deprecated Injector.
    public void getResourceValue(ResolutionContext context, ServiceBuilder<?> binder, DeploymentPhaseContext phase,
            Injector<ManagedReferenceFactory> injector) {
        injector.inject(references(phase, name.isEmpty() ? defaultName(context) : name));
    }

    ManagedReferenceFactory references(DeploymentPhaseContext phase, String destination) {
        ModuleLoader modules = phase.getDeploymentUnit().getAttachment(Attachments.SERVICE_MODULE_LOADER);
        return () -> new ImmediateManagedReference(create(modules, destination));
    }

    /** Includes the scope of the JNDI name, so that two applications do not share a destination by accident. */
    private String defaultName(ResolutionContext context) {
        String path = jndiName.replaceFirst("^java:(global|app|module|comp/env|comp|jboss)?/", "");
        return isGlobal(jndiName) ? path : scope(jndiName, context) + "/" + path;
    }

    static boolean isGlobal(String jndiName) {
        return jndiName.matches("java:(global|jboss)?/.*");
    }

    /** The application, module or component to which a JNDI name that is not global belongs. */
    static String scope(String jndiName, ResolutionContext context) {
        String scope = context.getApplicationName();
        if (!jndiName.startsWith("java:app/")) {
            scope += "/" + context.getModuleName();
            if (!jndiName.startsWith("java:module/") && !context.isCompUsesModule()) {
                scope += "/" + context.getComponentName();
            }
        }
        return scope;
    }

    private Object create(ModuleLoader modules, String destination) {
        try {
            return modules.loadModule(DefinitionsProcessor.ADAPTER_MODULE).getClassLoader()
                    .loadClass("org.milena.jms.destination." + (queue ? "MilenaQueue" : "MilenaTopic"))
                    .getConstructor(String.class).newInstance(destination);
        } catch (ModuleLoadException | ReflectiveOperationException e) {
            throw new IllegalStateException("milena-jms.rar cannot create the destination " + destination + " for " + jndiName, e);
        }
    }

    /** WildFly accepts a name that is defined twice only if the definitions are equal. */
    @Override
    public boolean equals(Object other) {
        return other instanceof DefinedDestination that && jndiName.equals(that.jndiName) && name.equals(that.name) && queue == that.queue;
    }

    @Override
    public int hashCode() {
        return Objects.hash(jndiName, name, queue);
    }
}
