package org.milena.web.service;

import java.util.Locale;

/** The optional deployments that the console has pages for. */
public enum Service {

    CONNECT, SQL;

    /** {@code connect} or {@code sql}. */
    public String id() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** {@code milena-connect} or {@code milena-sql}. */
    public String deployment() {
        return "milena-" + id();
    }
}
