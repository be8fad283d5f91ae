package org.milena.connector.ra;

import jakarta.resource.spi.BootstrapContext;
import jakarta.resource.spi.XATerminator;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandleProxies;
import java.lang.invoke.MethodHandles;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.Future;
import javax.transaction.xa.XAResource;

/**
 * WildFly's transaction manager, which knows resources by name. After a crash it finds in its log branches that it was to commit, and of some of them
 * no resource reports any more. Of one with a name it concludes that it was committed, once the resource of that name has been asked. One
 * without a name it keeps, and warns of it at each pass (ARJUNA016037, ARJUNA016038), for ever. IronJacamar, WildFly's connector container, gives no names
 * to what it gets from a resource adapter ({@code getXAResources}); so the recovery manager is told here. By reflection: its classes are
 * not there at compile time.
 */
final class Narayana implements PromptRecovery.RecoveryTrigger {

    private static final System.Logger LOG = System.getLogger(Narayana.class.getName());

    /** The recovery manager reckons in milliseconds of another clock than that by which it waits. */
    private static final long ROUNDING_MS = 100;

    private final Constructor<?> wrapper;
    private final Class<?> helper;
    private final Object recovery;
    private final Method add;
    private final Method remove;
    private final MethodHandle scan;
    private final ClassLoader transactions;

    private Narayana(ClassLoader container, ClassLoader transactions) throws ReflectiveOperationException {
        Class<?> module = transactions.loadClass("com.arjuna.ats.internal.jta.recovery.arjunacore.XARecoveryModule");
        wrapper = container.loadClass("org.jboss.jca.core.tx.jbossts.XAResourceWrapperImpl")
                .getConstructor(XAResource.class, boolean.class, Boolean.class, String.class, String.class, String.class);
        helper = transactions.loadClass("com.arjuna.ats.jta.recovery.XAResourceRecoveryHelper");
        recovery = Objects.requireNonNull(module.getMethod("getRegisteredXARecoveryModule").invoke(null), "Narayana has no registered XA "
                + "recovery module");
        add = module.getMethod("addXAResourceRecoveryHelper", helper);
        remove = module.getMethod("removeXAResourceRecoveryHelper", helper);
        Class<?> managerType = transactions.loadClass("com.arjuna.ats.arjuna.recovery.RecoveryManager");
        scan = MethodHandles.publicLookup().unreflect(managerType.getMethod("scan")).bindTo(managerType.getMethod("manager").invoke(null));
        this.transactions = transactions;
    }

    /** @return null: the server has another transaction manager */
    static Narayana of(BootstrapContext context) {
        XATerminator terminator = terminator(context);
        if (terminator == null) {
            return null;
        }
        try {
            return new Narayana(context.getClass().getClassLoader(), terminator.getClass().getClassLoader());
        } catch (ReflectiveOperationException | RuntimeException e) {
            LOG.log(System.Logger.Level.WARNING, "This version of WildFly's transaction manager is not recognized, "
                    + "so its transaction log may retain entries after a crash during a delivery to a message-driven bean", e);
            return null;
        }
    }

    /** The {@code node-identifier} of WildFly's transactions, which names its part in each Xid. Null: nobody knows. */
    static String nodeIdentifier(BootstrapContext context) {
        XATerminator terminator = terminator(context);
        if (terminator == null) {
            return null;
        }
        try {
            Object environment = terminator.getClass().getClassLoader().loadClass("com.arjuna.ats.arjuna.common.arjPropertyManager")
                    .getMethod("getCoreEnvironmentBean").invoke(null);
            return (String) environment.getClass().getMethod("getNodeIdentifier").invoke(environment);
        } catch (ReflectiveOperationException | RuntimeException e) {
            LOG.log(System.Logger.Level.DEBUG, "The node identifier of the transaction manager cannot be read", e);
            return null;
        }
    }

    private static XATerminator terminator(BootstrapContext context) {
        return context.getClass().getName().startsWith("org.jboss.") ? context.getXATerminator() : null;
    }

    /**
     * As IronJacamar wraps the resources of a pool; they recognise each other through that. A proxy of ours would not do: proxies are serialisable,
     * and then Narayana wants to write the resource itself into its log.
     *
     * @param name of the resource manager and its broker: the same after a restart, and no other's
     */
    XAResource named(XAResource resource, String name) {
        try {
            return (XAResource) wrapper.newInstance(resource, false, null, "Milena", "", name);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("An XA resource cannot be wrapped with its recovery name", e);
        }
    }

    /**
     * On a thread, and by an object, that know nothing of this adapter. A pass opens connections to databases, whose threads may stay, and up to JDK 17 a thread
     * keeps the class loaders of all who are on the stack when it is made. And a pass takes longer than the adapter may have when it is undeployed.
     */
    @Override
    public Future<?> startPass() {
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        thread.setContextClassLoader(transactions); // there the JDK makes the class of the object
        try {
            ForkJoinPool pool = new ForkJoinPool(1);
            Future<?> pass = pool.submit(MethodHandleProxies.asInterfaceInstance(Runnable.class, scan));
            pool.shutdown(); // after the pass
            return pass;
        } finally {
            thread.setContextClassLoader(before);
        }
    }

    /**
     * What is not in the transaction log is rolled back by the second half of a pass, if it was seen so long ago, by default 20 s; a pass waits between its halves,
     * by default 10 s.
     */
    @Override
    public long pauseMs() throws ReflectiveOperationException {
        long safetyMs = configured("com.arjuna.ats.jta.common.jtaPropertyManager", "getJTAEnvironmentBean", "getOrphanSafetyInterval");
        long betweenHalvesMs = 1_000L * configured("com.arjuna.ats.arjuna.common.recoveryPropertyManager", "getRecoveryEnvironmentBean",
                "getRecoveryBackoffPeriod");
        return Math.max(0, safetyMs - 2 * betweenHalvesMs) + ROUNDING_MS;
    }

    private int configured(String properties, String bean, String value) throws ReflectiveOperationException {
        Object configuration = transactions.loadClass(properties).getMethod(bean).invoke(null);
        return (int) configuration.getClass().getMethod(value).invoke(configuration);
    }

    /**
     * Has the recovery manager ask these.
     *
     * @param named asked for at each pass
     * @return takes that back; waits for a pass that uses them
     */
    AutoCloseable register(Callable<XAResource[]> named) {
        Object asking = Proxy.newProxyInstance(helper.getClassLoader(), new Class<?>[] {helper}, (proxy, method, arguments) -> switch (method.getName()) {
            case "getXAResources" -> named.call();
            case "equals" -> proxy == arguments[0];
            case "hashCode" -> System.identityHashCode(proxy);
            case "initialise" -> true;
            default -> "Milena's recovery";
        });
        try {
            add.invoke(recovery, asking);
            return () -> remove.invoke(recovery, asking);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("The XA resources cannot be registered with the recovery manager", e);
        }
    }
}
