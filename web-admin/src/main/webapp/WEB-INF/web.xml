<?xml version="1.0" encoding="UTF-8"?>
<web-app xmlns="https://jakarta.ee/xml/ns/jakartaee" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="https://jakarta.ee/xml/ns/jakartaee https://jakarta.ee/xml/ns/jakartaee/web-app_6_0.xsd" version="6.0">
  <display-name>Milena</display-name>

  <!-- Browsers name no charset in a form, and the token filter reads parameters before Faces could set one. -->
  <request-character-encoding>UTF-8</request-character-encoding>

  <context-param><param-name>jakarta.faces.PROJECT_STAGE</param-name><param-value>Production</param-value></context-param>
  <context-param><param-name>jakarta.faces.INTERPRET_EMPTY_STRING_SUBMITTED_VALUES_AS_NULL</param-name><param-value>false</param-value></context-param>
  <context-param><param-name>jakarta.faces.FACELETS_SKIP_COMMENTS</param-name><param-value>true</param-value></context-param>
  <context-param><param-name>jakarta.faces.FACELETS_LIBRARIES</param-name><param-value>/WEB-INF/milena.taglib.xml</param-value></context-param>
  <!-- Browsers cache scripts and styles for a week. A version in their URLs makes an upgrade take effect at once. -->
  <context-param><param-name>org.omnifaces.VERSIONED_RESOURCE_HANDLER_VERSION</param-name><param-value>#{startup.time}</param-value></context-param>
  <!-- OmniFaces would redirect topics.xhtml to topics with the server's own scheme, which is wrong behind a TLS proxy. -->
  <context-param><param-name>org.omnifaces.FACES_VIEWS_EXTENSION_ACTION</param-name><param-value>PROCEED</param-value></context-param>
  <context-param><param-name>org.omnifaces.SOCKET_ENDPOINT_ENABLED</param-name><param-value>true</param-value></context-param>

  <listener><listener-class>org.milena.web.health.DeploymentCheck</listener-class></listener>

  <!-- The filters run in this order: a refused login gets the security headers too, and the token check needs the user. -->
  <filter><filter-name>response</filter-name><filter-class>org.milena.web.http.ResponseFilter</filter-class><async-supported>true</async-supported></filter>
  <filter><filter-name>login</filter-name><filter-class>org.milena.web.login.LoginFilter</filter-class><async-supported>true</async-supported></filter>
  <filter><filter-name>token</filter-name><filter-class>org.milena.web.http.FormTokenFilter</filter-class><async-supported>true</async-supported></filter>
  <filter><filter-name>zone</filter-name><filter-class>org.milena.web.page.UserZone</filter-class><async-supported>true</async-supported></filter>
  <filter><filter-name>gzip</filter-name><filter-class>org.omnifaces.filter.GzipResponseFilter</filter-class></filter>
  <filter-mapping><filter-name>response</filter-name><url-pattern>/*</url-pattern></filter-mapping>
  <filter-mapping><filter-name>login</filter-name><url-pattern>/*</url-pattern></filter-mapping>
  <filter-mapping><filter-name>token</filter-name><url-pattern>/*</url-pattern></filter-mapping>
  <filter-mapping><filter-name>zone</filter-name><url-pattern>/*</url-pattern></filter-mapping>
  <filter-mapping><filter-name>gzip</filter-name><servlet-name>pages</servlet-name></filter-mapping>

  <servlet>
    <servlet-name>pages</servlet-name>
    <servlet-class>jakarta.faces.webapp.FacesServlet</servlet-class>
    <load-on-startup>1</load-on-startup>
  </servlet>
  <servlet-mapping><servlet-name>pages</servlet-name><url-pattern>*.xhtml</url-pattern></servlet-mapping>

  <error-page><location>/error</location></error-page>

  <session-config>
    <session-timeout>30</session-timeout>
    <cookie-config><http-only>true</http-only></cookie-config>
    <tracking-mode>COOKIE</tracking-mode>
  </session-config>
</web-app>
