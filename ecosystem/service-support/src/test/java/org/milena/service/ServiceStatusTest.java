package org.milena.service;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.milena.service.ServiceStatus.Metric;
import org.milena.testing.Wait;

/** What the console and Prometheus get from a service, also from one that hangs. */
class ServiceStatusTest {

    @Test
    void metricsAreGroupedAndEscapedInBothFormats() {
        Map<String, Object> report = new ServiceStatus(ServiceStatus.State.WAITING, null, List.of(), List.of(
                new Metric("milena_sql_late_total", "Late", Map.of("query", "a\"\\\n하"), 2),
                new Metric("milena_sql_lag", "Lag", Map.of(), Double.POSITIVE_INFINITY),
                new Metric("milena_sql_late_total", "Late", Map.of("query", "b"), 0))).toMap(ServiceKind.SQL);
        String prometheus = """
                # HELP milena_sql_up 1 while the service is running on this server
                # TYPE milena_sql_up gauge
                milena_sql_up 0.0
                # HELP milena_sql_late_total Late
                # TYPE milena_sql_late_total counter
                milena_sql_late_total{query="a\\"\\\\\\n하"} 2.0
                milena_sql_late_total{query="b"} 0.0
                # HELP milena_sql_lag Lag
                # TYPE milena_sql_lag gauge
                milena_sql_lag +Inf
                """;
        assertThat(report).containsEntry("prometheus", prometheus).containsEntry("openMetrics", prometheus.replace("late_total ", "late "));
    }

    @Test
    void aHangingServiceIsReportedAsFailedAndIsNotCalledAgain() {
        ExecutorService thread = Executors.newSingleThreadExecutor();
        CompletableFuture<Map<String, Object>> status = new CompletableFuture<>();
        AtomicInteger calls = new AtomicInteger();
        try {
            BoundedStatus bounded = new BoundedStatus(() -> {
                calls.incrementAndGet();
                return status.join();
            }, thread, Duration.ofMillis(20));
            assertThat(bounded.get().get("json")).asString().contains("FAILED", "does not report");
            assertThat(bounded.get()).doesNotContainKey("prometheus");
            status.complete(Map.of("json", "{}"));
            thread.shutdown();
            Wait.until("the end of the computation", thread::isTerminated);
            assertThat(calls).hasValue(1);
            assertThat(bounded.get()).as("after undeployment").isEmpty();
        } finally {
            thread.shutdownNow();
        }
    }
}
