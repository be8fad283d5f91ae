package org.milena.broker.testing;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import org.jose4j.jwk.EcJwkGenerator;
import org.jose4j.jwk.JsonWebKeySet;
import org.jose4j.jwk.PublicJsonWebKey;
import org.jose4j.jws.JsonWebSignature;
import org.jose4j.jwt.JwtClaims;
import org.jose4j.jwt.NumericDate;
import org.jose4j.keys.EllipticCurves;
import org.jose4j.lang.JoseException;

/** Signs JWTs as an OAuth provider does, with a new key. */
public final class TokenIssuer {

    public static final String ISSUER = "https://login.example.com";
    public static final String AUDIENCE = "milena";

    private final PublicJsonWebKey key;

    public TokenIssuer(String keyId) {
        try {
            key = EcJwkGenerator.generateJwk(EllipticCurves.P256);
        } catch (JoseException e) {
            throw new IllegalStateException(e);
        }
        key.setKeyId(keyId);
    }

    /** The public key. */
    public String jwks() {
        return new JsonWebKeySet(key).toJson();
    }

    /** Writes the key set to a file, and returns the modifiable broker config that trusts it. */
    public Map<String, String> brokerConfig(Path file) throws IOException {
        return new HashMap<>(Map.of("sasl.oauthbearer.jwks.endpoint.url", Files.writeString(file, jwks()).toUri().toString(),
                "sasl.oauthbearer.expected.issuer", ISSUER, "sasl.oauthbearer.expected.audience", AUDIENCE));
    }

    /** A token that is valid for a day. */
    public String token(String subject) {
        return token(subject, claims -> { });
    }

    public String token(String subject, Consumer<JwtClaims> customizer) {
        JwtClaims claims = new JwtClaims();
        claims.setSubject(subject);
        claims.setIssuer(ISSUER);
        claims.setAudience(AUDIENCE);
        claims.setIssuedAtToNow();
        claims.setExpirationTime(NumericDate.fromMilliseconds(System.currentTimeMillis() + 86_400_000));
        customizer.accept(claims);
        JsonWebSignature jws = new JsonWebSignature();
        jws.setPayload(claims.toJson());
        jws.setKey(key.getPrivateKey());
        jws.setKeyIdHeaderValue(key.getKeyId());
        jws.setAlgorithmHeaderValue("ES256");
        try {
            return jws.getCompactSerialization();
        } catch (JoseException e) {
            throw new IllegalStateException(e);
        }
    }

    /** A client's first OAUTHBEARER message. */
    public static byte[] initialResponse(String token) {
        return ("n,,\1auth=Bearer " + token + "\1\1").getBytes(StandardCharsets.UTF_8);
    }
}
