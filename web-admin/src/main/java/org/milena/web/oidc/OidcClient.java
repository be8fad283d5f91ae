package org.milena.web.oidc;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.source.ImmutableJWKSet;
import com.nimbusds.jose.proc.BadJOSEException;
import com.nimbusds.jose.proc.JWSVerificationKeySelector;
import com.nimbusds.jose.proc.SecurityContext;
import com.nimbusds.jwt.JWT;
import com.nimbusds.oauth2.sdk.AuthorizationCode;
import com.nimbusds.oauth2.sdk.AuthorizationCodeGrant;
import com.nimbusds.oauth2.sdk.ParseException;
import com.nimbusds.oauth2.sdk.ResponseType;
import com.nimbusds.oauth2.sdk.Scope;
import com.nimbusds.oauth2.sdk.TokenErrorResponse;
import com.nimbusds.oauth2.sdk.TokenRequest;
import com.nimbusds.oauth2.sdk.auth.ClientAuthentication;
import com.nimbusds.oauth2.sdk.auth.ClientAuthenticationMethod;
import com.nimbusds.oauth2.sdk.auth.ClientSecretBasic;
import com.nimbusds.oauth2.sdk.auth.ClientSecretPost;
import com.nimbusds.oauth2.sdk.auth.Secret;
import com.nimbusds.oauth2.sdk.http.HTTPRequest;
import com.nimbusds.oauth2.sdk.http.HTTPResponse;
import com.nimbusds.oauth2.sdk.id.ClientID;
import com.nimbusds.oauth2.sdk.id.State;
import com.nimbusds.oauth2.sdk.pkce.CodeChallengeMethod;
import com.nimbusds.oauth2.sdk.pkce.CodeVerifier;
import com.nimbusds.openid.connect.sdk.AuthenticationRequest;
import com.nimbusds.openid.connect.sdk.LogoutRequest;
import com.nimbusds.openid.connect.sdk.Nonce;
import com.nimbusds.openid.connect.sdk.OIDCTokenResponse;
import com.nimbusds.openid.connect.sdk.UserInfoRequest;
import com.nimbusds.openid.connect.sdk.op.OIDCProviderMetadata;
import com.nimbusds.openid.connect.sdk.token.OIDCTokens;
import com.nimbusds.openid.connect.sdk.validators.IDTokenValidator;
import java.net.URI;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.milena.broker.api.access.OidcIdentity;
import org.milena.broker.api.access.OidcSettings;

/**
 * Runs the authorization code flow with PKCE against one provider. A user is identified only by an ID token that the provider signed with a
 * published RSA or EC key, for this client and this attempt. Thread-safe.
 *
 * <p>The discovery document and the keys are fetched for each login. Logins are rare, and without a cache a key rotation takes effect at once and
 * an outage is reported before the browser is sent to the provider.
 */
public final class OidcClient {

    /** The path of the redirect URI under the console's URL. */
    public static final String CALLBACK = "/login/oidc/callback";

    private static final Set<JWSAlgorithm> ALGORITHMS =
            Stream.concat(JWSAlgorithm.Family.RSA.stream(), JWSAlgorithm.Family.EC.stream()).collect(Collectors.toUnmodifiableSet());

    private final OidcSettings settings;
    private final ClientID clientId;
    private final ProviderHttp http;

    /**
     * An authenticated user.
     *
     * @param person    identifies the user, whereas the name may change or be reused
     * @param groups    empty if the provider sent no groups claim
     * @param logoutUrl ends the user's session at the provider; null if the provider has no such endpoint
     */
    public record Identity(OidcIdentity person, String name, Optional<Set<String>> groups, URI logoutUrl) {

        /** Omits the logout URL, which contains the ID token. */
        @Override
        public String toString() {
            return "Identity[name=" + name + ", groups=" + groups + "]";
        }
    }

    public OidcClient(OidcSettings settings) {
        this.settings = settings;
        this.clientId = new ClientID(settings.clientId());
        this.http = new ProviderHttp(settings.timeout());
    }

    /** The provider's page to which the browser is sent. */
    public URI authorizationUrl(PendingLogin login, String consoleUrl) throws OidcException {
        Scope scope = new Scope(settings.scopes().toArray(String[]::new));
        return new AuthenticationRequest.Builder(ResponseType.CODE, scope, clientId, URI.create(consoleUrl + CALLBACK))
                .endpointURI(discover().getAuthorizationEndpointURI()).state(new State(login.state())).nonce(new Nonce(login.nonce()))
                .codeChallenge(new CodeVerifier(login.verifier()), CodeChallengeMethod.S256).build().toURI();
    }

    /**
     * Completes a login when the browser returns.
     *
     * @param login      null if the browser has none
     * @param parameters of the provider's redirect, by name
     */
    public Identity complete(PendingLogin login, UnaryOperator<String> parameters, String consoleUrl) throws OidcException {
        if (login == null || !login.hasState(parameters.apply("state"))) {
            throw OidcException.refused("This login has expired, or was started in another browser or tab. Log in again.");
        }
        String code = parameters.apply("code");
        if (code == null || code.isBlank()) {
            throw OidcException.refused("The identity provider refused the login (" + errorCode(parameters.apply("error")) + ").");
        }
        OIDCProviderMetadata provider = discover();
        OIDCTokens tokens = redeem(provider,
                new AuthorizationCodeGrant(new AuthorizationCode(code), URI.create(consoleUrl + CALLBACK), new CodeVerifier(login.verifier())));
        Claims claims = validate(provider, tokens.getIDToken(), login);
        String groupsClaim = settings.groupsClaim();
        if (groupsClaim != null) {
            claims.checkNoGroupsOverage(groupsClaim);
        }
        boolean complete = claims.has(settings.nameClaim()) && (groupsClaim == null || claims.has(groupsClaim));
        if (!complete && provider.getUserInfoEndpointURI() != null) {
            claims = withUserInfo(claims, provider, tokens);
        }
        URI logout = provider.getEndSessionEndpointURI() == null ? null : new LogoutRequest(provider.getEndSessionEndpointURI(),
                tokens.getIDToken(), null, clientId, URI.create(consoleUrl + "/"), null, null).toURI();
        return new Identity(new OidcIdentity(settings.issuer(), (String) claims.values().get("sub")), claims.name(settings.nameClaim()),
                groupsClaim == null ? Optional.of(Set.of()) : claims.groups(groupsClaim), logout);
    }

    private OIDCProviderMetadata discover() throws OidcException {
        URI url = URI.create(settings.issuer().replaceFirst("/$", "") + "/.well-known/openid-configuration");
        OIDCProviderMetadata provider;
        try {
            provider = OIDCProviderMetadata.parse(fetch(new HTTPRequest(HTTPRequest.Method.GET, url)).getBody());
        } catch (ParseException e) {
            throw OidcException.unavailable(url + " is not a discovery document (" + e.getMessage() + ")");
        }
        if (!provider.getIssuer().getValue().equals(settings.issuer())) {
            throw OidcException.unavailable("the provider's issuer is " + provider.getIssuer() + ", which differs from milena.login.oidc.issuer");
        }
        if (provider.getAuthorizationEndpointURI() == null || provider.getTokenEndpointURI() == null) {
            throw OidcException.unavailable("the provider does not offer the authorization code flow");
        }
        Optional<URI> unprotected = Stream.of(provider.getAuthorizationEndpointURI(), provider.getTokenEndpointURI(), provider.getJWKSetURI(),
                provider.getUserInfoEndpointURI(), provider.getEndSessionEndpointURI())
                .filter(endpoint -> endpoint != null && !OidcSettings.isProtected(endpoint)).findFirst();
        if (unprotected.isPresent()) {
            throw OidcException.unavailable("the provider's endpoint " + unprotected.get() + " does not use https");
        }
        return provider;
    }

    /** Messages omit the response's text, which may contain tokens. */
    private OIDCTokens redeem(OIDCProviderMetadata provider, AuthorizationCodeGrant grant) throws OidcException {
        URI endpoint = provider.getTokenEndpointURI();
        TokenRequest.Builder request = settings.clientSecret() == null ? new TokenRequest.Builder(endpoint, clientId, grant)
                : new TokenRequest.Builder(endpoint, authentication(provider), grant);
        HTTPResponse response = http.send(request.build().toHTTPRequest());
        try {
            if (response.indicatesSuccess()) {
                OIDCTokens tokens = OIDCTokenResponse.parse(response).getOIDCTokens();
                if (tokens.getIDToken() == null) {
                    throw OidcException.unavailable("the provider returned no ID token");
                }
                return tokens;
            }
            String error = errorCode(TokenErrorResponse.parse(response).getErrorObject().getCode());
            if (error.equals("invalid_grant")) {
                throw OidcException.refused("The identity provider rejected the authorization code, which may have expired. Log in again.");
            }
            throw OidcException.unavailable(endpoint + " returned status " + response.getStatusCode() + " (" + error + ")"
                    + (error.endsWith("_client") ? "; check milena.login.oidc.client.id and milena.login.oidc.client.secret" : ""));
        } catch (ParseException e) {
            throw OidcException.unavailable(endpoint + " returned an invalid token response");
        }
    }

    private ClientAuthentication authentication(OIDCProviderMetadata provider) {
        List<ClientAuthenticationMethod> methods = Objects.requireNonNullElse(provider.getTokenEndpointAuthMethods(), List.of());
        boolean postOnly = methods.contains(ClientAuthenticationMethod.CLIENT_SECRET_POST)
                && !methods.contains(ClientAuthenticationMethod.CLIENT_SECRET_BASIC);
        Secret secret = new Secret(settings.clientSecret());
        return postOnly ? new ClientSecretPost(clientId, secret) : new ClientSecretBasic(clientId, secret);
    }

    /** Checks the signature, issuer, audience, expiry and nonce. */
    private Claims validate(OIDCProviderMetadata provider, JWT idToken, PendingLogin login) throws OidcException {
        try {
            JWKSet keys = JWKSet.parse(fetch(new HTTPRequest(HTTPRequest.Method.GET, provider.getJWKSetURI())).getBody());
            JWSVerificationKeySelector<SecurityContext> selector = new JWSVerificationKeySelector<>(ALGORITHMS, new ImmutableJWKSet<>(keys));
            IDTokenValidator validator = new IDTokenValidator(provider.getIssuer(), clientId, selector, null);
            return new Claims(validator.validate(idToken, new Nonce(login.nonce())).toJSONObject());
        } catch (java.text.ParseException e) {
            throw OidcException.unavailable(provider.getJWKSetURI() + " is not a JSON Web Key Set");
        } catch (BadJOSEException | JOSEException e) {
            throw OidcException.refused("The identity provider's ID token is not valid: " + e.getMessage());
        }
    }

    /** Some providers leave profile and groups out of the ID token. Where both have a claim, the ID token's counts. */
    private Claims withUserInfo(Claims idToken, OIDCProviderMetadata provider, OIDCTokens tokens) throws OidcException {
        URI endpoint = provider.getUserInfoEndpointURI();
        try {
            Map<String, Object> all = new HashMap<>(fetch(new UserInfoRequest(endpoint, tokens.getAccessToken()).toHTTPRequest())
                    .getBodyAsJSONObject());
            if (!idToken.values().get("sub").equals(all.get("sub"))) {
                throw OidcException.refused("The identity provider's user info is about another user than its ID token.");
            }
            all.putAll(idToken.values());
            return new Claims(all);
        } catch (ParseException e) {
            throw OidcException.unavailable(endpoint + " did not return a JSON object");
        }
    }

    private HTTPResponse fetch(HTTPRequest request) throws OidcException {
        HTTPResponse response = http.send(request);
        if (response.getStatusCode() != HTTPResponse.SC_OK) {
            throw OidcException.unavailable(request.getURL() + " returned status " + response.getStatusCode());
        }
        return response;
    }

    /** Only a single word is shown, so that a crafted link cannot put its own sentences on the login page. */
    private static String errorCode(String code) {
        return code != null && code.matches("\\w{1,64}") ? code : "no error code";
    }
}
