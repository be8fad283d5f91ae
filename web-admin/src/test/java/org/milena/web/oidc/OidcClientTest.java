package org.milena.web.oidc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.nimbusds.oauth2.sdk.http.HTTPRequest;
import com.nimbusds.oauth2.sdk.util.URLUtils;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.milena.broker.api.access.OidcIdentity;
import org.milena.broker.api.access.OidcSettings;
import org.milena.testing.Ports;
import org.milena.testing.Wait;
import org.milena.testing.oidc.MockOidcProvider;
import org.milena.web.oidc.OidcClient.Identity;

/** The code flow against a provider that issues whatever the test asks for. JSON is written with single quotes here. */
class OidcClientTest {

    private static final String CONSOLE = "https://kafka.example.com/milena";

    private static MockOidcProvider provider;

    private final PendingLogin login = PendingLogin.start("/topics?q=Köln");
    private OidcClient client = client(provider.issuer(), MockOidcProvider.CLIENT_SECRET, "preferred_username", Wait.TIMEOUT);

    @BeforeAll
    static void startProvider() throws Exception {
        provider = MockOidcProvider.start(Ports.reserve());
    }

    @AfterAll
    static void stopProvider() {
        if (provider != null) {
            provider.close();
        }
    }

    private static OidcClient client(String issuer, String secret, String nameClaim, Duration timeout) {
        return new OidcClient(new OidcSettings(issuer, "console", secret, List.of("openid"), nameClaim, "realm_access.roles", null, timeout));
    }

    /** Acts as the browser, and returns the parameters of the provider's redirect. */
    private UnaryOperator<String> authorize(String parameter, String value) throws Exception {
        HTTPRequest request = new HTTPRequest(HTTPRequest.Method.GET, URI.create(provider.issuer() + "/authorize?"
                + client.authorizationUrl(login, CONSOLE).getRawQuery() + "&" + parameter + "="
                + URLEncoder.encode(value.replace('\'', '"'), StandardCharsets.UTF_8)));
        request.setFollowRedirects(false);
        URI redirect = request.send().getLocation();
        assertThat(redirect.toString()).startsWith(CONSOLE + OidcClient.CALLBACK + "?");
        Map<String, List<String>> parameters = URLUtils.parseParameters(redirect.getRawQuery());
        return name -> parameters.containsKey(name) ? parameters.get(name).get(0) : null;
    }

    private Identity logIn(String parameter, String value) throws Exception {
        return client.complete(PendingLogin.decode(login.encode()).orElseThrow(), authorize(parameter, value), CONSOLE);
    }

    @Test
    void identifiesAUserByTheIdToken() throws Exception {
        assertThat(client.authorizationUrl(login, CONSOLE).getQuery()).contains("code_challenge_method=S256").doesNotContain(login.verifier());
        Identity identity = logIn("claims", "{'sub':'s-1','preferred_username':'Jürgen 하늘','realm_access':{'roles':['a','b']}}");
        assertThat(identity.person()).isEqualTo(new OidcIdentity(provider.issuer(), "s-1"));
        assertThat(identity.name()).isEqualTo("Jürgen 하늘");
        assertThat(identity.groups()).contains(Set.of("a", "b"));
        assertThat(identity.logoutUrl().getQuery()).contains("id_token_hint=", "post_logout_redirect_uri=" + CONSOLE + "/");
    }

    @Test
    void takesMissingClaimsFromTheUserInfo() throws Exception {
        assertThat(logIn("userinfo", "{'preferred_username':'kim','realm_access.roles':'ops'}").groups()).contains(Set.of("ops"));
        assertThat(logIn("claims", "{'preferred_username':'kim'}").groups()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', value = {"claims|{'aud':'other'}|audience", "claims|{'iss':'https://other.example'}|issuer",
        "claims|{'exp':1}|Expired", "claims|{'nonce':'other'}|nonce", "signature|none|Signed ID token expected", "signature|wrong|signature",
        "claims|{'preferred_username':7}|no user name in the claim preferred_username", "userinfo|{'sub':'other'}|another user",
        "claims|{'preferred_username':'kim','realm_access':{'roles':{}}}|not a list of group names"})
    void refusesTokensThatDoNotIdentifyAUser(String parameter, String value, String cause) {
        assertThatThrownBy(() -> logIn(parameter, value)).hasMessageContaining(cause)
                .isInstanceOfSatisfying(OidcException.class, refused -> assertThat(refused.isProviderFailure()).isFalse());
    }

    @ParameterizedTest
    @ValueSource(strings = {"'hasgroups':true", "'_claim_names':{'groups':'src1'}"})
    void refusesAGroupsOverageIfTheRoleDependsOnGroups(String marker) throws Exception {
        String claims = "{'preferred_username':'kim','realm_access':{'roles':['a']}," + marker + "}";
        assertThat(logIn("claims", claims).groups()).contains(Set.of("a"));
        client = new OidcClient(new OidcSettings(provider.issuer(), "console", MockOidcProvider.CLIENT_SECRET, List.of("openid"),
                "preferred_username", "groups", null, Wait.TIMEOUT));
        assertThatThrownBy(() -> logIn("claims", claims)).isInstanceOf(OidcException.class).hasMessageContaining("groups overage");
    }

    @Test
    void refusesAnUnverifiedEmailAddressAsName() throws Exception {
        client = client(provider.issuer(), MockOidcProvider.CLIENT_SECRET, "email", Wait.TIMEOUT);
        assertThat(logIn("claims", "{'email':'kim@example.com','email_verified':true}").name()).isEqualTo("kim@example.com");
        assertThatThrownBy(() -> logIn("claims", "{'email':'kim@example.com','email_verified':false}")).hasMessageContaining("not verified");
    }

    @Test
    void refusesACallbackThatThisBrowserDidNotStart() throws Exception {
        UnaryOperator<String> callback = authorize("claims", "{'preferred_username':'kim'}");
        assertThatThrownBy(() -> client.complete(null, callback, CONSOLE)).hasMessageContaining("has expired");
        assertThatThrownBy(() -> client.complete(PendingLogin.start("/"), callback, CONSOLE)).hasMessageContaining("has expired");
        assertThat(PendingLogin.decode(login.encode().substring(1))).isEmpty();
        assertThat(client.complete(login, callback, CONSOLE).name()).isEqualTo("kim");
        assertThatThrownBy(() -> client.complete(login, callback, CONSOLE)).as("a code that was used").isInstanceOf(OidcException.class);
    }

    @Test
    void showsOnlyTheProvidersErrorCode() {
        assertThatThrownBy(() -> client.complete(login, Map.of("state", login.state(), "error", "access_denied")::get, CONSOLE))
                .hasMessageContaining("(access_denied)");
        assertThatThrownBy(() -> client.complete(login, Map.of("state", login.state(), "error", "Call us now")::get, CONSOLE))
                .hasMessageContaining("(no error code)");
    }

    @Test
    void namesTheKeyThatIsWrong() {
        client = client(provider.issuer(), "a wrong secret", "sub", Wait.TIMEOUT);
        assertThatThrownBy(() -> logIn("claims", "{}")).hasMessageContaining("milena.login.oidc.client.secret").hasMessageNotContaining("a wrong");
        client = client(provider.issuer() + "/", null, "sub", Wait.TIMEOUT);
        assertThatThrownBy(() -> client.authorizationUrl(login, CONSOLE)).hasMessageContaining("differs from milena.login.oidc.issuer");
    }

    @Test
    void givesUpOnAProviderThatNeverResponds() throws Exception {
        try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
            client = client("http://127.0.0.1:" + silent.getLocalPort(), null, "sub", Duration.ofMillis(100));
            assertThatThrownBy(() -> client.authorizationUrl(login, CONSOLE)).hasMessageContaining("timed out")
                    .isInstanceOfSatisfying(OidcException.class, failed -> assertThat(failed.isProviderFailure()).isTrue());
        }
    }
}
