package org.milena.setup.wildfly;

import java.lang.reflect.Method;
import java.util.List;
import org.jboss.as.naming.ServiceBasedNamingStore;
import org.jboss.as.naming.deployment.ContextNames;
import org.jboss.as.naming.service.BinderService;
import org.jboss.as.server.deployment.AttachmentKey;
import org.jboss.as.server.deployment.Attachments;
import org.jboss.as.server.deployment.DeploymentPhaseContext;
import org.jboss.as.server.deployment.DeploymentUnitProcessingException;
import org.jboss.dmr.ModelNode;

/** Binds the destinations of a deployment's {@code *-jms.xml} files. WildFly has parsed them, and would next create them in Artemis. */
final class ArtemisDestinations {

    private static final String ATTACHMENTS = "org.wildfly.extension.messaging.activemq.deployment.MessagingAttachments";

    private ArtemisDestinations() {
    }

    /** Returns whether the deployment has such a file. */
    static boolean redirect(DeploymentPhaseContext context) throws ReflectiveOperationException, DeploymentUnitProcessingException {
        AttachmentKey<?> key = parseResults();
        if (key == null || !(context.getDeploymentUnit().removeAttachment(key) instanceof List<?> files)) {
            return false;
        }
        for (Object file : files) {
            for (Object queue : (List<?>) get(file, "getQueues")) {
                bind(context, queue, true);
            }
            for (Object topic : (List<?>) get(file, "getTopics")) {
                bind(context, topic, false);
            }
        }
        return true;
    }

    /** Null in a WildFly that keeps them elsewhere, where only the deployments with such a file are to fail. */
    private static AttachmentKey<?> parseResults() throws IllegalAccessException {
        try {
            return (AttachmentKey<?>) DefinitionsProcessor.field(Class.forName(ATTACHMENTS), "PARSE_RESULT").get(null);
        } catch (ClassNotFoundException | NoSuchFieldException e) {
            return null;
        }
    }

    @SuppressWarnings({"deprecation", "removal"}) // WildFly's BinderService works only with the deprecated way to install a service.
    private static void bind(DeploymentPhaseContext context, Object destination, boolean queue)
            throws ReflectiveOperationException, DeploymentUnitProcessingException {
        String name = (String) get(destination, "getName");
        ModelNode model = ((ModelNode) get(destination, "getDestination")).resolve();
        if (model.hasDefined("selector")) {
            throw DefinitionsProcessor.selectorRefused(name);
        }
        for (ModelNode entry : model.get("entries").asList()) {
            ContextNames.BindInfo binding = ContextNames.bindInfoFor(entry.asString());
            BinderService binder = new BinderService(binding.getBindName());
            binder.getManagedObjectInjector().inject(new DefinedDestination(entry.asString(), name, queue).references(context, name));
            context.getServiceTarget().addService(binding.getBinderServiceName(), binder)
                    .addDependency(binding.getParentContextServiceName(), ServiceBasedNamingStore.class, binder.getNamingStoreInjector()).install();
            context.addToAttachmentList(Attachments.NEXT_PHASE_DEPS, binding.getBinderServiceName());
        }
    }

    private static Object get(Object target, String getter) throws ReflectiveOperationException {
        Method method = target.getClass().getMethod(getter);
        method.setAccessible(true);
        return method.invoke(target);
    }
}
