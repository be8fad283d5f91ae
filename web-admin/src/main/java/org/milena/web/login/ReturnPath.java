package org.milena.web.login;

/** The page that is shown after a login. Its path comes with the request, so it must not lead out of this application. */
final class ReturnPath {

    private static final String HOME = "/overview";
    /** Keeps the cookie of a pending login below the 4 KB that browsers accept. */
    private static final int MAX_LENGTH = 2000;

    private ReturnPath() {
    }

    /** @param requested a path under the context root, with its query; may be null */
    static String of(String requested) {
        boolean safe = requested != null && requested.length() <= MAX_LENGTH && !requested.startsWith("/login")
                && requested.matches("/[a-z][\\w-]*(\\.[a-z]+)?(\\?[^\\\\\\s\\p{Cntrl}]*)?");
        return safe ? requested : HOME;
    }
}
