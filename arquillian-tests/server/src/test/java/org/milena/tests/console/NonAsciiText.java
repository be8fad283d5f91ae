package org.milena.tests.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.microsoft.playwright.Page;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import org.apache.kafka.common.Uuid;

/** Non-ASCII text on each path that the application server decodes: forms, query parameters and headers. */
final class NonAsciiText {

    private static final String KEY = "키";
    private static final String VALUE = "Köln 5 € 😀";
    /** Submits the form as Faces' Ajax does, but without a charset in the content type. */
    private static final String AJAX = """
        async () => {
          const form = document.querySelector('#send').form;
          const fields = new URLSearchParams(new FormData(form));
          fields.set('jakarta.faces.partial.ajax', 'true');
          fields.set('jakarta.faces.partial.execute', '@all');
          fields.set('jakarta.faces.source', 'send');
          fields.set('jakarta.faces.partial.event', 'click');
          const headers = {'Content-Type': 'application/x-www-form-urlencoded', 'Faces-Request': 'partial/ajax'};
          return (await fetch(form.action, {method: 'POST', headers, body: fields.toString()})).text();
        }""";

    private NonAsciiText() {
    }

    static void formsKeepText(Console console) throws Exception {
        String topic = "text-" + Uuid.randomUuid();
        RestClient admin = RestClient.byPassword(console, "admin", console.password());
        admin.call("POST", "/topics", "{\"name\": \"" + topic + "\", \"partitions\": 1}", 201);
        Page page = console.admin();

        fillMessage(console, page, topic);
        page.click("#send");
        assertThat(page.locator(".notice")).containsText("offset 0");
        fillMessage(console, page, topic);
        page.evaluate("document.querySelector('#send').form.enctype = 'multipart/form-data'");
        page.click("#send");
        assertThat(page.locator(".notice")).containsText("offset 1");
        fillMessage(console, page, topic);
        assertThat((String) page.evaluate(AJAX)).contains("<redirect");

        assertThat(admin.call("GET", "/topics/" + topic + "/records", null, 200).getAsJsonArray("items")).hasSize(3).allSatisfy(item -> {
            JsonObject record = item.getAsJsonObject();
            assertThat(record.get("key").getAsString()).as("%s", record).isEqualTo(KEY);
            assertThat(record.get("value").getAsString()).isEqualTo(VALUE);
            assertThat(record.get("headers").toString()).contains("Größe", "하늘");
        });
        page.navigate(console.url() + "/topics?q=" + URLEncoder.encode(VALUE, StandardCharsets.UTF_8));
        assertThat(page.locator("main [name=q]")).hasValue(VALUE);
        page.context().close();
        admin.call("DELETE", "/topics/" + topic, null, 204);
    }

    private static void fillMessage(Console console, Page page, String topic) {
        page.navigate(console.url() + "/new-message?topic=" + topic);
        page.fill("#key", KEY);
        page.fill("#value", VALUE);
        page.fill("#headers", "Größe=하늘");
    }

    /** The user is stored as the console of earlier releases stored it, and logs in with the text that was typed then. */
    static void credentialsLogIn(Console console) throws Exception {
        String name = "Jürgen-" + Uuid.randomUuid();
        String password = "Schlüssel für Köln";
        RestClient admin = RestClient.byPassword(console, "admin", console.password());
        admin.call("PUT", "/users/" + garbled(name), "{\"role\": \"viewer\", \"password\": \"" + garbled(password) + "\"}", 201);

        console.login(name, password).context().close();
        RestClient.byPassword(console, name, password).call("GET", "/topics", null, 200);
        RestClient.byPassword(console, name, password, StandardCharsets.ISO_8859_1).call("GET", "/topics", null, 200);
        admin.call("DELETE", "/users/" + garbled(name), null, 204);
    }

    private static String garbled(String text) {
        return new String(text.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
    }

    /** The test acts as the proxy that login.conf names. A stock Payara rejects non-ASCII headers itself, so this is not a smoke test. */
    static void proxyHeadersAreUtf8(Console console) throws Exception {
        String name = "김-Jürgen-" + Uuid.randomUuid();
        String login = "X-Test-User: " + name + "\r\nX-Test-Groups: andere, Prüfer-검사\r\n";
        assertThat(statusLine(console, login)).contains(" 200");
        assertThat(statusLine(console, login + "X-Forwarded-For: ::ffff:7f00:1\r\n")).containsPattern(" 40[13]");

        RestClient admin = RestClient.byPassword(console, "admin", console.password());
        assertThat(admin.call("GET", "/users/" + name, null, 200).get("role").getAsString()).isEqualTo("reader");
        admin.call("DELETE", "/users/" + name, null, 204);
    }

    /** Uses a socket, because Java's HTTP client does not send UTF-8 in headers. */
    private static String statusLine(Console console, String headers) throws IOException {
        URI url = URI.create(console.url());
        try (Socket socket = new Socket(url.getHost(), url.getPort())) {
            socket.setSoTimeout(60_000);
            socket.getOutputStream().write(("GET " + url.getPath() + "/api/v1/topics HTTP/1.1\r\nHost: " + url.getAuthority()
                    + "\r\nConnection: close\r\n" + headers + "\r\n").getBytes(StandardCharsets.UTF_8));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8).lines().findFirst().orElseThrow();
        }
    }
}
