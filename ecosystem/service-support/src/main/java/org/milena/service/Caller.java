package org.milena.service;

import java.security.Principal;
import java.util.Set;

/**
 * The authenticated user of a request.
 *
 * @param role    {@code NONE}, {@code VIEWER}, {@code READER}, {@code OPERATOR} or {@code ADMINISTRATOR}
 * @param grant   names this incarnation of the user; it is no secret, and is stored with the user's connectors and queries. Null for the service
 * @param rights  what the broker allows the user to do with the service
 * @param origin  {@code CONSOLE} or {@code REST}, for the audit log; null outside a request
 * @param address the client's IP address, which for the console is the browser's; null outside a request
 */
public record Caller(String name, String role, String grant, Set<String> rights, String origin, String address) implements Principal {

    public static final String ADMINISTRATOR = "ADMINISTRATOR";

    /** The right to list connectors or queries and see their state. */
    public static final String VIEW = "view";
    /** The right to run interactive queries and look-ups. */
    public static final String QUERY = "query";
    /** The right to create connectors or persistent queries. */
    public static final String MANAGE = "manage";
    /** The right that only administrators have. */
    public static final String ADMINISTER = "administer";
    /** The only right of the service's own login, with which its servers call each other. */
    public static final String SERVICE = "service";

    public Caller {
        rights = Set.copyOf(rights);
    }

    public Caller(String name, String role, String grant, Set<String> rights) {
        this(name, role, grant, rights, null, null);
    }

    /** The name of the user that a grant stands for, who may have been deleted. */
    public static String nameOf(String grant) {
        return grant.substring(grant.indexOf(':') + 1);
    }

    @Override
    public String getName() {
        return name;
    }

    public boolean isAdministrator() {
        return has(ADMINISTER);
    }

    public boolean has(String right) {
        return rights.contains(right);
    }
}
