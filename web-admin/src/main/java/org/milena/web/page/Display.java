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

    /** Returns the color theme, as described at {@link #scheme}. The templates use it as the CSS class of the page body. */
    public String getScheme() {
        return scheme(request);
    }

    /** Returns the color theme that the user chose, {@code light} or {@code dark}, or "" to follow the color scheme of the operating system. */
    public static String scheme(HttpServletRequest request) {
        String theme = cookie(request, "milena-theme");
        return theme.equals("dark") || theme.equals("light") ? theme : "";
    }

    public Locale getLocale() {
        return locale(request);
    }

    /**
     * Returns the locale for the language that the user chose, or else for the browser's preferred language. The console has only English and Korean
     * texts, so every language other than Korean results in English.
     */
    public static Locale locale(HttpServletRequest request) {
        String chosen = cookie(request, "milena-language");
        String language = chosen.isEmpty() ? request.getLocale().getLanguage() : chosen;
        return language.equals("ko") ? Locale.KOREAN : Locale.ENGLISH;
    }

    /** Returns the id of the time zone in which the console displays times and parses the times that the user enters, such as {@code Asia/Seoul}. */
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
