package org.milena.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.management.ManagementFactory;
import java.lang.ref.WeakReference;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import org.junit.jupiter.api.Test;
import org.mariadb.jdbc.MariaDbXid;
import org.milena.testing.Wait;

/** What the guard keeps, and when it lets go. */
class GuardMemoryTest {

    private static final MBeanServer SERVER = ManagementFactory.getPlatformMBeanServer();
    private static final SQLException UNREACHABLE = new SQLException("Connection refused", "08001");

    private final AtomicLong nanos = new AtomicLong();
    private final KnownDatabases known = new KnownDatabases(nanos::get);
    private final Database database = new Database("orders", new Database.Login("url", "app", "secret"), true, () -> {
        throw UNREACHABLE;
    });

    @Test
    void theMBeanDoesNotKeepAnUndeployedGuard() throws Exception {
        Set<ObjectName> before = names();
        WeakReference<ClassLoader> loader = deployGuard();
        Set<ObjectName> added = new HashSet<>(names());
        added.removeAll(before);
        assertThat(added).hasSize(1);

        Wait.until("the class loader is collected", () -> {
            System.gc();
            return loader.get() == null;
        });
        assertThat(SERVER.invoke(added.iterator().next(), "get", null, null)).isNull();

        deployGuard();
        assertThat(names()).doesNotContainAnyElementsOf(added);
    }

    private static WeakReference<ClassLoader> deployGuard() throws Exception {
        URL classes = Guard.class.getProtectionDomain().getCodeSource().getLocation();
        ClassLoader context = Thread.currentThread().getContextClassLoader();
        try (URLClassLoader loader = new URLClassLoader(new URL[] {classes}, ClassLoader.getPlatformClassLoader())) {
            Set<ObjectName> before = names();
            Thread.currentThread().setContextClassLoader(loader);
            Class<?> type = Class.forName(Guard.class.getName(), true, loader);
            ObjectName name = names().stream().filter(each -> !before.contains(each)).findAny().orElseThrow();
            assertThat(SERVER.invoke(name, "get", null, null)).isInstanceOf(type).isInstanceOf(BiFunction.class).isInstanceOf(Supplier.class);
            return new WeakReference<>(loader);
        } finally {
            Thread.currentThread().setContextClassLoader(context);
        }
    }

    private static Set<ObjectName> names() throws Exception {
        return SERVER.queryNames(new ObjectName("org.milena.jdbc:type=Guard,*"), null);
    }

    @Test
    void onlyTheLatestUnclaimedBranchesAreKept() {
        List<PreparedBranch> branches = IntStream.rangeClosed(0, Guard.MAX_UNCLAIMED)
                .mapToObj(n -> new MariaDbXid(1, ("unclaimed-" + n).getBytes(StandardCharsets.US_ASCII), new byte[] {1}))
                .map(xid -> Guard.INSTANCE.keep(new PreparedBranch(database, xid, null, null))).toList();

        branches.forEach(Guard.INSTANCE::limitMemoryOf);

        assertThat(branches.stream().filter(branch -> Guard.INSTANCE.find(branch.xid()) == null)).containsExactly(branches.get(0));
        branches.forEach(Guard.INSTANCE::forget);
    }

    @Test
    void aDatabaseIsAwaitedWhileTheServerKeepsRequestingIt() {
        known.requested(database);
        assertThat(known.isInUse(database)).isTrue();

        nanos.addAndGet(KnownDatabases.RETRY_NANOS);
        assertThat(known.isInUse(database)).isFalse();
        assertThat(known.writable()).isEmpty();
    }

    @Test
    void aDatabaseIsAwaitedWhileItHasAConnection() {
        known.opened(database, this);
        nanos.addAndGet(KnownDatabases.RETRY_NANOS);
        assertThat(known.isInUse(database)).isTrue();

        known.closed(database, this);
        assertThat(known.isInUse(database)).isFalse();
    }

    @Test
    void aDatabasesNameHasNoPassword() {
        assertThat(Database.address("jdbc:postgresql://a,b:5433/orders?password=x//y@z")).isEqualTo("a,b:5433/orders");
    }
}
