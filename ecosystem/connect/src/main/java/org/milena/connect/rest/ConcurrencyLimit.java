package org.milena.connect.rest;

import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.milena.service.Caller;
import org.milena.service.LoginFilter;

/**
 * Keeps Connect from occupying all of the server's HTTP threads. A request waits up to 90 seconds for a herder that is stuck, as in a plugin's
 * code, and clients that poll would soon leave no thread for the console. It runs after the login, and passes the requests between workers,
 * for which others may be waiting.
 */
public final class ConcurrencyLimit implements Filter {
    /** Half of WildFly's default pool. */
    public static final int DEFAULT = 8 * Math.min(Runtime.getRuntime().availableProcessors(), 8);

    private static final long PATIENCE_MS = 2_000;

    private final int limit;
    private final Semaphore permits;

    public ConcurrencyLimit(int limit) {
        this.limit = limit;
        this.permits = new Semaphore(limit, true);
    }

    @Override
    public void doFilter(ServletRequest request, ServletResponse response, FilterChain chain) throws IOException, ServletException {
        Caller caller = LoginFilter.caller(request);
        if (caller != null && caller.has(Caller.SERVICE)) {
            chain.doFilter(request, response);
        } else if (acquire()) {
            try {
                chain.doFilter(request, response);
            } finally {
                permits.release();
            }
        } else {
            HttpServletResponse http = (HttpServletResponse) response;
            http.setStatus(HttpServletResponse.SC_SERVICE_UNAVAILABLE);
            http.setHeader("Retry-After", "5");
            http.setContentType("application/json");
            http.getWriter().write("{\"error_code\":503,\"message\":\"The Connect worker is busy with " + limit + " other requests. Try again.\"}");
        }
    }

    private boolean acquire() {
        try {
            return permits.tryAcquire(PATIENCE_MS, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
