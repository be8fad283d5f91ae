package org.milena.broker.service;

import java.util.LinkedHashMap;
import java.util.Map;

/** The failure of a service operation, which the service receives as a result with the members {@code error} and {@code message}. */
final class ServiceException extends RuntimeException {

    private static final long serialVersionUID = 1;

    private final String error;
    private final long retryAfterMs;

    private ServiceException(String error, String message, long retryAfterMs) {
        super(message, null, false, false);
        this.error = error;
        this.retryAfterMs = retryAfterMs;
    }

    static ServiceException invalid(String message) {
        return new ServiceException("invalid", message, 0);
    }

    static ServiceException unavailable(String message) {
        return new ServiceException("unavailable", message, 0);
    }

    /** @param retryAfterMs 0 unless logins are paused */
    static ServiceException unauthenticated(String message, long retryAfterMs) {
        return new ServiceException("unauthenticated", message, retryAfterMs);
    }

    static ServiceException userGone(String name) {
        return new ServiceException("user-gone", "The user " + name + " has been deleted", 0);
    }

    Map<String, Object> result() {
        Map<String, Object> result = new LinkedHashMap<>();
        result.put("error", error);
        result.put("message", getMessage());
        if (retryAfterMs > 0) {
            result.put("retryAfterMs", retryAfterMs);
        }
        return result;
    }
}
