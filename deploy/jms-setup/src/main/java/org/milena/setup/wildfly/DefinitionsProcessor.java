package org.milena.setup.wildfly;

import static org.jboss.as.ee.component.Attachments.EE_MODULE_DESCRIPTION;

import java.lang.reflect.Field;
import java.util.List;
import java.util.ListIterator;
import java.util.Map;
import java.util.Set;
import org.jboss.as.ee.component.BindingConfiguration;
import org.jboss.as.ee.component.ComponentDescription;
import org.jboss.as.ee.component.EEModuleClassDescription;
import org.jboss.as.ee.component.EEModuleDescription;
import org.jboss.as.ee.component.InjectionSource;
import org.jboss.as.ee.resource.definition.ResourceDefinitionInjectionSource;
import org.jboss.as.naming.deployment.ContextNames;
import org.jboss.as.server.deployment.Attachments;
import org.jboss.as.server.deployment.DeploymentPhaseContext;
import org.jboss.as.server.deployment.DeploymentUnitProcessingException;
import org.jboss.as.server.deployment.DeploymentUnitProcessor;

/**
 * Redirects the JMS definitions that name no adapter, or Milena's. WildFly has no API that reads a parsed definition, so its fields are read by
 * reflection. If they are not as expected, a deployment with a definition fails, and no other.
 */
final class DefinitionsProcessor implements DeploymentUnitProcessor {

    static final String ADAPTER_MODULE = "deployment.milena-jms.rar";
    private static final String ADAPTER = "milena-jms";
    private static final Set<String> REDIRECTED = Set.of("", ADAPTER, ADAPTER + ".rar");

    @Override
    public void deploy(DeploymentPhaseContext context) throws DeploymentUnitProcessingException {
        EEModuleDescription module = context.getDeploymentUnit().getAttachment(EE_MODULE_DESCRIPTION);
        try {
            boolean found = ArtemisDestinations.redirect(context);
            if (module != null) {
                found |= redirect(module);
            }
            if (found) {
                // The application is installed only while the adapter runs.
                context.addToAttachmentList(Attachments.NEXT_PHASE_DEPS,
                        ContextNames.bindInfoFor("java:jboss/DefaultJMSConnectionFactory").getBinderServiceName());
            }
        } catch (ReflectiveOperationException e) {
            throw new DeploymentUnitProcessingException("Milena cannot read the JMS definitions of this version of WildFly. "
                    + "Remove them from the application, and bind their names in the server.", e);
        }
    }

    private static boolean redirect(EEModuleDescription module) throws ReflectiveOperationException, DeploymentUnitProcessingException {
        boolean found = redirect(module.getBindingConfigurations());
        for (EEModuleClassDescription type : module.getClassDescriptions()) {
            found |= redirect(type.getBindingConfigurations());
        }
        for (ComponentDescription component : module.getComponentDescriptions()) {
            found |= redirect(component.getBindingConfigurations());
        }
        return found;
    }

    /** Returns whether there was a definition to redirect. */
    private static boolean redirect(List<BindingConfiguration> bindings) throws ReflectiveOperationException, DeploymentUnitProcessingException {
        boolean found = false;
        for (ListIterator<BindingConfiguration> each = bindings.listIterator(); each.hasNext();) {
            BindingConfiguration binding = each.next();
            InjectionSource source = binding.getSource();
            String kind = source.getClass().getSimpleName();
            if (kind.equals("JMSConnectionFactoryDefinitionInjectionSource") && REDIRECTED.contains(text(source, "resourceAdapter"))) {
                boolean portable = text(source, "resourceAdapter").isEmpty();
                completeFactory(source);
                each.set(new BindingConfiguration(binding.getName(), new DefinedFactory(source, portable)));
                found = true;
            } else if (kind.equals("JMSDestinationDefinitionInjectionSource") && REDIRECTED.contains(text(source, "resourceAdapter"))) {
                each.set(new BindingConfiguration(binding.getName(), destination(binding.getName(), source)));
                found = true;
            }
        }
        return found;
    }

    /** The elements that a descriptor leaves out are null, which WildFly expects only for Artemis. */
    private static void completeFactory(InjectionSource source) throws ReflectiveOperationException {
        field(source.getClass(), "resourceAdapter").set(source, ADAPTER);
        for (String optional : List.of("user", "password", "clientId")) {
            field(source.getClass(), optional).set(source, text(source, optional));
        }
        if (text(source, "interfaceName").isEmpty()) {
            field(source.getClass(), "interfaceName").set(source, "jakarta.jms.ConnectionFactory");
        }
    }

    private static InjectionSource destination(String jndiName, InjectionSource source)
            throws ReflectiveOperationException, DeploymentUnitProcessingException {
        Map<String, String> properties = properties(source);
        if (properties.containsKey("selector")) {
            throw selectorRefused(jndiName);
        }
        String name = properties.getOrDefault("Name", text(source, "destinationName"));
        return new DefinedDestination(jndiName, name, text(source, "interfaceName").equals("jakarta.jms.Queue"));
    }

    static DeploymentUnitProcessingException selectorRefused(String name) {
        return new DeploymentUnitProcessingException("The definition of " + name + " has a selector, which Milena's queues lack. "
                + "Move it to the receivers.");
    }

    @SuppressWarnings("unchecked")
    static Map<String, String> properties(InjectionSource source) throws ReflectiveOperationException {
        return (Map<String, String>) field(ResourceDefinitionInjectionSource.class, "properties").get(source);
    }

    private static String text(InjectionSource source, String field) throws ReflectiveOperationException {
        return field(source.getClass(), field).get(source) instanceof String text ? text : "";
    }

    static Field field(Class<?> type, String name) throws NoSuchFieldException {
        Field field = type.getDeclaredField(name);
        field.setAccessible(true);
        return field;
    }
}
