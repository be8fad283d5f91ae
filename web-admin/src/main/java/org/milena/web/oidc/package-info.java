/**
 * The relying party of OpenID Connect: the authorization code flow with PKCE, built on the Nimbus SDK. It knows neither servlets nor sessions, and
 * keeps no state between requests. {@link org.milena.web.oidc.OidcClient} is the entry point.
 */
package org.milena.web.oidc;
