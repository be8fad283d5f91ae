/**
 * The SASL mechanism OAUTHBEARER (RFC 7628). It accepts JWTs that a key of an OAuth provider's JWKS has signed, and the tokens of stored users. The
 * keys are fetched in the background, so a provider that is down affects neither the broker's start nor tokens with a known key.
 */
package org.milena.broker.authentication.oauth;
