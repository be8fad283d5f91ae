package org.milena.connector.ra;

import jakarta.resource.spi.BootstrapContext;
import java.io.File;
import java.lang.annotation.Annotation;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.List;

/** Reads and writes Payara's {@code automatic-recovery} setting. It uses reflection, because Payara's classes are not available at compile time. */
final class PayaraSetting implements AutomaticRecovery.Setting {

    /**
     * The connector's own property of the transaction service, which records that it has enabled the setting. Payara does not store default values,
     * so without it a setting that an operator has disabled would look like that of a new domain.
     */
    private static final String MARKER_PROPERTY = "milena-has-set-automatic-recovery";
    /** An operator who sets this property wants no transaction log. Enabling automatic recovery would override that choice. */
    private static final String DISABLE_LOG_PROPERTY = "disable-distributed-transaction-logging";
    private static final String CONFIG_PACKAGE = "org.jvnet.hk2.config.";

    private final ClassLoader classLoader;
    /** Payara's HK2 service locator. */
    private final Object locator;
    private final Class<?> locatorType;
    private final Class<?> serviceType;
    /** Payara's {@code TransactionService} config bean, which holds the setting. */
    private final Object service;

    private PayaraSetting(ClassLoader classLoader) throws ReflectiveOperationException {
        this.classLoader = classLoader;
        locator = classLoader.loadClass("org.glassfish.internal.api.Globals").getMethod("getDefaultHabitat").invoke(null);
        locatorType = locator.getClass().getClassLoader().loadClass("org.glassfish.hk2.api.ServiceLocator");
        serviceType = classLoader.loadClass("com.sun.enterprise.transaction.api.JavaEETransactionManager").getClassLoader()
                .loadClass("com.sun.enterprise.transaction.config.TransactionService");
        service = locatorType.getMethod("getService", Class.class, String.class, Annotation[].class)
                .invoke(locator, serviceType, "default-instance-name", new Annotation[0]);
    }

    /** Returns null if the application server is not Payara, or is a version of Payara that is not recognized. */
    static PayaraSetting of(BootstrapContext context) {
        if (!PayaraRecovery.isPayara(context)) {
            return null;
        }
        try {
            return new PayaraSetting(context.getClass().getClassLoader());
        } catch (ReflectiveOperationException | RuntimeException e) {
            System.getLogger(PayaraSetting.class.getName()).log(System.Logger.Level.DEBUG, "Payara's automatic recovery setting cannot be read", e);
            return null;
        }
    }

    @Override
    public boolean isOn() throws ReflectiveOperationException {
        return isOn(service);
    }

    private boolean isOn(Object configBean) throws ReflectiveOperationException {
        return Boolean.parseBoolean((String) serviceType.getMethod("getAutomaticRecovery").invoke(configBean));
    }

    @Override
    public boolean isLeftToOperator() throws ReflectiveOperationException {
        return isPropertyTrue(service, MARKER_PROPERTY) || isPropertyTrue(service, DISABLE_LOG_PROPERTY) || !isConfigWritable();
    }

    private boolean isPropertyTrue(Object configBean, String name) throws ReflectiveOperationException {
        return Boolean.parseBoolean((String) serviceType.getMethod("getPropertyValue", String.class).invoke(configBean, name));
    }

    private Object lookUpService(String name) throws ReflectiveOperationException {
        return locatorType.getMethod("getService", Class.class, Annotation[].class).invoke(locator, classLoader.loadClass(name), new Annotation[0]);
    }

    /**
     * Returns whether a change would persist. That requires the domain administration server (DAS), because other instances of a Payara cluster have
     * only a copy of the domain's configuration. It also requires a writable {@code domain.xml}.
     */
    private boolean isConfigWritable() throws ReflectiveOperationException {
        Object environment = lookUpService("org.glassfish.api.admin.ServerEnvironment");
        Class<?> environmentType = classLoader.loadClass("org.glassfish.api.admin.ServerEnvironment");
        return environmentType.getMethod("getRuntimeType").invoke(environment).toString().equals("DAS")
                && new File((File) environmentType.getMethod("getConfigDirPath").invoke(environment), "domain.xml").canWrite();
    }

    /**
     * Writes the setting and the marker property in one configuration change, as {@code asadmin set} would. Payara's {@code ResourceRecoveryManager}
     * reads the setting when it is created, and the first transaction creates it asynchronously. This method therefore looks the manager up before
     * the change, which creates it. Otherwise the manager could see the new value and start a recovery in this run.
     */
    @Override
    public boolean turnOn() throws ReflectiveOperationException {
        if (!isOn()) {
            lookUpService("com.sun.enterprise.transaction.api.ResourceRecoveryManager");
        }
        ClassLoader configLoader = serviceType.getClassLoader();
        Class<?> proxyType = configLoader.loadClass(CONFIG_PACKAGE + "ConfigBeanProxy");
        Class<?> changeType = configLoader.loadClass(CONFIG_PACKAGE + "SingleConfigCode");
        InvocationHandler handler = (proxy, method, arguments) -> turnOn(arguments[0]);
        return (boolean) configLoader.loadClass(CONFIG_PACKAGE + "ConfigSupport").getMethod("apply", changeType, proxyType)
                .invoke(null, Proxy.newProxyInstance(changeType.getClassLoader(), new Class<?>[] {changeType}, handler), service);
    }

    @SuppressWarnings("unchecked")
    private boolean turnOn(Object writable) throws ReflectiveOperationException {
        if (isPropertyTrue(writable, MARKER_PROPERTY)) { // The connector of another application has already made the change.
            return false;
        }
        boolean wasOn = isOn(writable);
        serviceType.getMethod("setAutomaticRecovery", String.class).invoke(writable, "true");
        Class<?> propertyType = serviceType.getClassLoader().loadClass(CONFIG_PACKAGE + "types.Property");
        Object marker = serviceType.getMethod("createChild", Class.class).invoke(writable, propertyType);
        propertyType.getMethod("setName", String.class).invoke(marker, MARKER_PROPERTY);
        propertyType.getMethod("setValue", String.class).invoke(marker, "true");
        ((List<Object>) serviceType.getMethod("getProperty").invoke(writable)).add(marker);
        return !wasOn;
    }

    @Override
    public String name() throws ReflectiveOperationException {
        Object parent = serviceType.getMethod("getParent").invoke(service);
        return "configs.config." + parent.getClass().getMethod("getName").invoke(parent) + ".transaction-service.automatic-recovery";
    }
}
