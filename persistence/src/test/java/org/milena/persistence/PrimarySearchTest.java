package org.milena.persistence;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.Proxy;
import java.net.SocketTimeoutException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.milena.persistence.PrimarySearch.HostOpener;
import org.milena.testing.Wait;

/** Hosts whose behaviour the test sets. A silent one never times out by itself, so a search that waited for it would hang. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class PrimarySearchTest {

    private static final HostOpener PRIMARY = PrimarySearchTest::connectionTo;
    private static final HostOpener STANDBY = url -> {
        throw new SQLException("read-only", "08001");
    };

    private final Map<String, HostOpener> hosts = new ConcurrentHashMap<>();
    private final PrimarySearch search = new PrimarySearch(List.of("a", "b"), url -> hosts.get(url).open(url));
    private final CompletableFuture<Void> timeout = new CompletableFuture<>();
    private final HostOpener silent = url -> {
        timeout.join();
        throw new SQLException("failed", "08001", new SocketTimeoutException());
    };

    @AfterEach
    void timeOut() {
        timeout.complete(null);
    }

    @Test
    void aStandbyThatIsPromotedIsFoundWhileTheFirstHostIsSilent() throws SQLException {
        hosts.put("a", silent);
        hosts.put("b", url -> {
            hosts.put("b", PRIMARY);
            return STANDBY.open(url);
        });

        assertThat(search.open()).hasToString("b");
    }

    @Test
    void connectionsToTheFormerPrimaryAreAbortedOnceItHasFailed() throws SQLException {
        hosts.putAll(Map.of("a", PRIMARY, "b", STANDBY));
        Connection former = search.open();
        hosts.putAll(Map.of("a", silent, "b", PRIMARY));
        Connection current = search.open();
        assertThat(former.isClosed()).as("a host that is only slow keeps its connections").isFalse();

        timeOut();

        Wait.until("the abort", former::isClosed);
        assertThat(current.isClosed()).isFalse();
    }

    @Test
    void theFailureIsTheMostInformativeOne() {
        timeOut();
        hosts.putAll(Map.of("a", silent, "b", STANDBY));
        assertThatThrownBy(search::open).hasMessage("read-only");

        hosts.put("a", url -> {
            throw new SQLException("wrong password", "28P01");
        });
        assertThatThrownBy(search::open).hasMessage("wrong password");
    }

    @Test
    void eachHostGetsTheDatabaseAndTheParameters() {
        assertThat(urlsOfHosts("jdbc:postgresql://a,[::1]:5433/db?options=x,y&targetServerType=primary")).containsExactly(
            "jdbc:postgresql://a/db?options=x,y&targetServerType=primary", "jdbc:postgresql://[::1]:5433/db?options=x,y&targetServerType=primary");
    }

    @ParameterizedTest
    @ValueSource(strings = {"db", "//a/db", "//a,b/db?targetServerType=any", "//a,b/db?ssl=true&loadBalanceHosts=true"})
    void otherUrlsAreLeftToTheDriver(String rest) {
        assertThat(urlsOfHosts("jdbc:postgresql:" + rest)).containsExactly("jdbc:postgresql:" + rest);
    }

    private static List<String> urlsOfHosts(String url) {
        return new PostgreSqlUrl(DatabaseSettings.url(url, null, null)).urlsOfHosts();
    }

    private static Connection connectionTo(String url) {
        AtomicBoolean closed = new AtomicBoolean();
        return (Connection) Proxy.newProxyInstance(PrimarySearchTest.class.getClassLoader(), new Class<?>[] {Connection.class},
            (self, method, arguments) -> switch (method.getName()) {
                case "abort", "close" -> closed.getAndSet(true);
                case "isClosed" -> closed.get();
                case "hashCode" -> System.identityHashCode(self);
                case "equals" -> self == arguments[0];
                case "toString" -> url;
                default -> throw new UnsupportedOperationException(method.getName());
            });
    }
}
