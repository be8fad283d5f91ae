package org.milena.web.page;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import jakarta.servlet.http.Cookie;
import jakarta.servlet.http.HttpServletRequest;
import java.util.Arrays;
import java.util.Locale;

/** The user's display preferences: theme, language and time zone. They are stored in cookies. */
@Named
@RequestScoped
public class Display {

    @Inject
    private HttpServletRequest request;

    public String getScheme() {
        return scheme(request);
    }

    /** {@code light} or {@code dark} if the user chose one; empty to follow the system. */
    public static String scheme(HttpServletRequest request) {
        String chosen = cookie(request, "milena-theme");
        return chosen.equals("dark") || chosen.equals("light") ? chosen : "";
    }

    public Locale getLocale() {
        return locale(request);
    }

    /** The language that the user chose, else the one that the browser prefers. */
    public static Locale locale(HttpServletRequest request) {
        String chosen = cookie(request, "milena-language");
        String language = chosen.isEmpty() ? request.getLocale().getLanguage() : chosen;
        return language.equals("ko") ? Locale.KOREAN : Locale.ENGLISH;
    }

    /** The time zone in which times are shown and read, such as {@code Asia/Seoul}. */
    public String getZoneName() {
        return Times.zone().getId();
    }

    /** Returns the value of a cookie, or "" if the request has no such cookie. */
    static String cookie(HttpServletRequest request, String name) {
        Cookie[] cookies = request.getCookies();
        return cookies == null ? "" : Arrays.stream(cookies).filter(cookie -> cookie.getName().equals(name)).map(Cookie::getValue).findFirst()
                .orElse("");
    }
}
