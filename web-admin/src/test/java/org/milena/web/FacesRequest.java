package org.milena.web;

import jakarta.faces.component.UIViewRoot;
import jakarta.faces.context.ExternalContext;
import jakarta.faces.context.ExternalContextWrapper;
import jakarta.faces.context.FacesContext;
import jakarta.faces.context.FacesContextWrapper;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** As much of a Faces request as the beans of a page need: its parameters, the context root {@code /milena}, and a locale. */
public final class FacesRequest extends FacesContextWrapper {

    private final Map<String, String> parameters = new HashMap<>();
    private final UIViewRoot view;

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
        view = new UIViewRoot() {
            @Override
            public Locale getLocale() {
                return locale;
            }
        };
    }

    /** Makes this the current thread's request. */
    public static void begin(String url, Locale locale) {
        setCurrentInstance(new FacesRequest(url, locale));
    }

    @Override
    public UIViewRoot getViewRoot() {
        return view;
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
            public Map<String, String> getRequestParameterMap() {
                return parameters;
            }
        };
    }
}
