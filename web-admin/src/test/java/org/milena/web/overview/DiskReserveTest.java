package org.milena.web.overview;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.milena.broker.api.Configuration;
import org.milena.broker.api.operation.BrokerOperations;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.OperationException;
import org.milena.broker.api.operation.Setting;
import org.milena.web.Beans;

class DiskReserveTest {

    private static final Caller ALLOWED = new Caller("anna", Caller.Origin.CONSOLE, null);
    private static final Caller DENIED = new Caller("kim", Caller.Origin.CONSOLE, null);

    @Test
    void aFailureOfOneUserDoesNotHideTheReserveFromOthers() throws Exception {
        Setting minFree = new Setting("milena.log.dir.min.free", "1024", null, false, false, null, null, null);
        DiskReserve reserve = new DiskReserve();
        Beans.inject(reserve, "configuration", Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {Configuration.class},
                (proxy, method, arguments) -> 1));
        Beans.inject(reserve, "brokers", Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {BrokerOperations.class},
                (proxy, method, arguments) -> ALLOWED.equals(arguments[0]) ? CompletableFuture.completedStage(List.of(minFree))
                        : CompletableFuture.failedStage(new OperationException(31, "CLUSTER_AUTHORIZATION_FAILED", false, "Access is denied"))));

        assertThat(reserve.bytes(DENIED)).isZero();
        assertThat(reserve.bytes(ALLOWED)).isEqualTo(1024);
    }
}
