package org.milena.web;

import jakarta.faces.application.Application;
import jakarta.faces.application.ApplicationWrapper;
import jakarta.faces.component.UIViewRoot;
import jakarta.faces.context.ExternalContext;
import jakarta.faces.context.ExternalContextWrapper;
import jakarta.faces.context.FacesContext;
import jakarta.faces.context.FacesContextWrapper;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** As much of a Faces request as the beans of a page need: its parameters, the context root {@code /milena}, and a locale. */
public final class FacesRequest extends FacesContextWrapper {

    private final Map<String, String> parameters = new HashMap<>();
    private final Locale locale;

    /** Runs each test in a request for the overview, and ends the test's last request. */
    public static final class Extension implements BeforeEachCallback, AfterEachCallback {

        @Override
        public void beforeEach(ExtensionContext context) {
            begin("/milena/overview", Locale.ENGLISH);
        }

        @Override
        public void afterEach(ExtensionContext context) {
            setCurrentInstance(null);
        }
    }

    private FacesRequest(String url, Locale locale) {
        super(null);
        String query = URI.create(url).getRawQuery();
        for (String parameter : query == null ? new String[0] : query.split("&")) {
            String[] parts = parameter.split("=", 2);
            parameters.put(parts[0], URLDecoder.decode(parts[1], StandardCharsets.UTF_8));
        }
        this.locale = locale;
    }

    /** Makes this the current thread's request. */
    public static void begin(String url, Locale locale) {
        setCurrentInstance(new FacesRequest(url, locale));
    }

    /** A view would need an implementation of Faces. Without one, the locale is the application's default. */
    @Override
    public UIViewRoot getViewRoot() {
        return null;
    }

    @Override
    public Application getApplication() {
        return new ApplicationWrapper(null) {
            @Override
            public Iterator<Locale> getSupportedLocales() {
                return Collections.emptyIterator();
            }

            @Override
            public Locale getDefaultLocale() {
                return locale;
            }
        };
    }

    @Override
    public boolean isReleased() {
        return false;
    }

    @Override
    public FacesContext getWrapped() {
        throw new UnsupportedOperationException("This test has no application server");
    }

    @Override
    public ExternalContext getExternalContext() {
        return new ExternalContextWrapper(null) {
            @Override
            public String getRequestContextPath() {
                return "/milena";
            }

            @Override
            public Locale getRequestLocale() {
                return locale;
            }

            /** The wrapper's method has a raw type, of which the compiler would warn. */
            @Override
            public Map<String, String> getInitParameterMap() {
                return Map.of();
            }

            @Override
            public Map<String, String> getRequestParameterMap() {
                return parameters;
            }
        };
    }
}
