package org.milena.web.security;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.milena.broker.api.security.Access;
import org.milena.broker.api.security.Denial;

/** Searches denials for a part of their principal, host, operation or resource, ignoring case. */
public final class DenialSearch {

    private DenialSearch() {
    }

    /** @param search null or blank for all */
    public static List<Denial> filter(List<Denial> denials, String search) {
        String wanted = search == null ? "" : search.strip().toLowerCase(Locale.ROOT);
        return denials.stream().filter(denial -> matches(denial.access(), wanted)).toList();
    }

    private static boolean matches(Access access, String wanted) {
        return Stream.of(access.principal(), access.host(), access.operation().name(), access.resourceType().name(), access.resourceName())
                .anyMatch(field -> field.toLowerCase(Locale.ROOT).contains(wanted));
    }
}
