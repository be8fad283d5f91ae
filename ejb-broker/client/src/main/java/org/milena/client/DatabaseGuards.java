package org.milena.client;

import java.lang.management.ManagementFactory;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.MalformedObjectNameException;
import javax.management.ObjectName;
import javax.transaction.xa.Xid;

/**
 * The guarded data sources of this JVM (decision 97). The guard shares no class with the client, so each of its class loaders publishes an object
 * with JDK interfaces through the platform MBean server. Thread-safe.
 */
public final class DatabaseGuards {

    private static final System.Logger LOG = System.getLogger(DatabaseGuards.class.getName());

    private static final ObjectName PATTERN = pattern();
    /** Saves a call through the MBean server for each commit. Weak, so that an undeployed guard can be collected. */
    private static final Map<ObjectName, WeakReference<Object>> KNOWN = new ConcurrentHashMap<>();

    private DatabaseGuards() {
    }

    private static ObjectName pattern() {
        try {
            return new ObjectName("org.milena.jdbc:type=Guard,*");
        } catch (MalformedObjectNameException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Returns the commits that have failed or are slow, and that a guard is still carrying out. Never waits for a database. */
    @SuppressWarnings("unchecked")
    public static List<PendingCommit> pendingCommits() {
        List<PendingCommit> pending = new ArrayList<>();
        for (Object guard : guards()) {
            for (Map<String, String> each : ((Supplier<List<Map<String, String>>>) guard).get()) {
                pending.add(new PendingCommit(each.get("xid"), each.get("database"), Long.parseLong(each.get("since")), each.get("cause")));
            }
        }
        return pending;
    }

    /**
     * Commits the guarded branches of a transaction whose manager has decided to commit it.
     *
     * @param xid       of any branch of the transaction
     * @param recovered whether this process may not know the transaction, so that the guards must look in their databases
     * @return completes when none of those branches is pending, and never exceptionally
     */
    @SuppressWarnings("unchecked")
    static CompletableFuture<Void> commit(Xid xid, boolean recovered) {
        List<Object> guards = guards();
        CompletableFuture<?>[] commits = new CompletableFuture<?>[guards.size()];
        for (int i = 0; i < commits.length; i++) {
            commits[i] = ((BiFunction<Xid, Boolean, CompletableFuture<Void>>) guards.get(i)).apply(xid, recovered);
        }
        return CompletableFuture.allOf(commits);
    }

    /** The names are queried each time, because the guard of a transaction may have been loaded during it. */
    private static List<Object> guards() {
        MBeanServer server = ManagementFactory.getPlatformMBeanServer();
        Set<ObjectName> names = server.queryNames(PATTERN, null);
        KNOWN.keySet().retainAll(names);
        List<Object> guards = new ArrayList<>(names.size());
        for (ObjectName name : names) {
            WeakReference<Object> known = KNOWN.get(name);
            Object guard = known == null ? null : known.get();
            if (guard == null) {
                guard = fetch(server, name);
            }
            if (guard != null) {
                guards.add(guard);
            }
        }
        return guards;
    }

    /** Returns null for a guard that has been undeployed. */
    private static Object fetch(MBeanServer server, ObjectName name) {
        try {
            Object guard = server.invoke(name, "get", null, null);
            KNOWN.put(name, new WeakReference<>(guard));
            return guard;
        } catch (JMException e) {
            LOG.log(System.Logger.Level.DEBUG, "The guard " + name + " is no longer registered", e);
            return null;
        }
    }
}
