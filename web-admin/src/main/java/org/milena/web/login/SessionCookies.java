package org.milena.web.login;

import jakarta.servlet.ServletContextEvent;
import jakarta.servlet.ServletContextListener;
import jakarta.servlet.annotation.WebListener;

/**
 * Sets {@code SameSite=Strict} on the session cookie, so that browsers omit it from cross-site requests. WildFly 39 takes the attribute from here,
 * WildFly 38 from {@code undertow-handlers.conf}, and Payara from {@code glassfish-web.xml}.
 */
@WebListener
public class SessionCookies implements ServletContextListener {

    @Override
    public void contextInitialized(ServletContextEvent event) {
        event.getServletContext().getSessionCookieConfig().setAttribute("SameSite", "Strict");
    }
}
