package org.milena.web.login;

import jakarta.servlet.ServletContextEvent;
import jakarta.servlet.ServletContextListener;
import jakarta.servlet.annotation.WebListener;

/**
 * Sets {@code CrossSiteCheck=Strict} on the session cookie, so that browsers omit the cookie from cross-site requests. This listener takes effect on
 * WildFly 39. WildFly 38 gets the attribute from {@code undertow-handlers.conf}, and Payara gets it from {@code glassfish-web.xml}.
 */
@WebListener
public class SessionCookies implements ServletContextListener {

    @Override
    public void contextInitialized(ServletContextEvent event) {
        event.getServletContext().getSessionCookieConfig().setAttribute("SameSite", "Strict");
    }
}
