package org.milena.tests.server;

import com.microsoft.playwright.Page;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.milena.testing.LongRun;
import org.milena.testing.Ports;
import org.milena.testing.process.ExternalProcess;
import org.milena.testing.server.AppServer;
import org.milena.tests.console.Console;
import org.milena.tests.console.OidcPages;

/** The console's single sign-on against Keycloak, which {@code -Plong} unpacks. */
@LongRun
@EnabledIfSystemProperty(named = "milena.test.keycloak", matches = ".+")
@Order(Servers.REPLACES_EAR)
class KeycloakIT {

    private static final String PASSWORD = "keycloak-password";
    private static final String USER = """
        {"username": "%s", "enabled": true, "firstName": "Test", "lastName": "User", "email": "%s@example.com", "emailVerified": true,
         "credentials": [{"type": "password", "value": "%s"}], "realmRoles": ["%s"]}""";
    private static final String REALM = """
        {"realm": "milena", "enabled": true, "roles": {"realm": [{"name": "kafka-operators"}, {"name": "guests"}]}, "users": [%1$s, %2$s],
         "clients": [{"clientId": "milena-console", "secret": "%3$s", "redirectUris": ["%4$s/login/oidc/callback"],
           "attributes": {"pkce.code.challenge.method": "S256", "post.logout.redirect.uris": "%4$s/"},
           "protocolMappers": [{"name": "roles in the ID token", "protocol": "openid-connect", "protocolMapper": "oidc-usermodel-realm-role-mapper",
             "config": {"claim.name": "realm_access.roles", "multivalued": "true", "jsonType.label": "String", "id.token.claim": "true"}}]}]}""";

    @Test
    void singleSignOn() throws Exception {
        Console.requireChromium();
        int port = Ports.reserve();
        AppServer server = Servers.SHARED.empty();
        String url = server.url() + "/milena";
        server.config().put("milena.login.oidc.issuer", "http://localhost:" + port + "/realms/milena");
        server.config().put("milena.login.oidc.console.url", url);
        server.deploy(AppServer.ear());
        Path home = Path.of(System.getProperty("milena.test.keycloak"));
        Files.writeString(Files.createDirectories(home.resolve("data/import")).resolve("milena-realm.json"), REALM.formatted(
                USER.formatted(OidcPages.OPERATOR, "operator", PASSWORD, "kafka-operators"),
                USER.formatted(OidcPages.GUEST, "guest", PASSWORD, "guests"),
                server.config().get("milena.login.oidc.client.secret"), url));
        List<String> command = List.of("sh", home.resolve("bin/kc.sh").toString(), "start-dev", "--db=dev-mem", "--import-realm",
                "--http-host=127.0.0.1", "--http-port=" + port);
        try (Console console = new Console(url, server.bootstrap(), Servers.ADMIN_PASSWORD)) {
            try (ExternalProcess keycloak = ExternalProcess.start(command, Map.of("JAVA_HOME", System.getProperty("java.home")))) {
                keycloak.await("the start of Keycloak", ExternalProcess.PATIENCE.multipliedBy(3),
                        output -> output.stream().anyMatch(line -> line.contains("Profile dev activated")));
                OidcPages.logsInAndOut(console, KeycloakIT::submitForm);
                OidcPages.refusesAUserWithoutARole(console, KeycloakIT::submitForm);
            }
            server.await("the end of Keycloak", () -> Ports.isFree(port));
            OidcPages.passwordsWorkWhileTheProviderIsDown(console);
        }
    }

    private static void submitForm(Page page, String user) {
        page.locator("#kc-login").waitFor();
        page.fill("#username", user);
        page.fill("#password", PASSWORD);
        page.click("#kc-login");
    }
}
