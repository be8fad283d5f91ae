package org.milena.web.http;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.servlet.http.Cookie;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.servlet.http.HttpSession;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The session cookie on a server that browsers reach without a proxy. */
class SecureSessionCookieTest {

    @Test
    void isSecureOnlyOverHttps() {
        assertThat(addedCookies(true)).containsExactly("JSESSIONID=id.route; Path=/milena; Secure; HttpOnly; SameSite=Strict");
        assertThat(addedCookies(false)).isEmpty();
    }

    private static List<Object> addedCookies(boolean https) {
        HttpSession session = fake(HttpSession.class, (proxy, method, arguments) -> Map.of("getId", "id").get(method.getName()));
        Map<String, Object> request = Map.of("isSecure", https, "getSession", session, "getContextPath", "/milena",
                "getCookies", new Cookie[] {new Cookie("JSESSIONID", "id.route")});
        List<Object> added = new ArrayList<>();
        SecureSessionCookie.setIfNeeded(fake(HttpServletRequest.class, (proxy, method, arguments) -> request.get(method.getName())),
                fake(HttpServletResponse.class, (proxy, method, arguments) -> added.add(arguments[1])));
        return added;
    }

    private static <T> T fake(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }
}
