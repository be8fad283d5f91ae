package org.milena.tests.clients;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.netty.pkitesting.X509Bundle;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.milena.broker.api.access.Users;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.testing.CertificateAuthority;
import org.milena.testing.Ports;
import org.milena.testing.oidc.MockOidcProvider;
import org.milena.testing.process.Kdc;

/** An embedded broker that enforces ACLs and offers every kind of login over TLS, and the files that its clients need. */
final class SecuredBroker implements AutoCloseable {

    static final String CERTIFICATE_SUBJECT = "CN=shop";

    private final Path dir;
    private final MockOidcProvider provider;
    private final int kerberosPort = Ports.reserve();
    private final EmbeddedBroker broker;

    SecuredBroker(Path dir, Kdc kdc, MockOidcProvider provider) throws IOException {
        this.dir = dir;
        this.provider = provider;
        CertificateAuthority authority = new CertificateAuthority();
        authority.writePemTruststore(file("ca.pem"));
        authority.writePkcs12Truststore(file("ca.p12"));
        X509Bundle client = authority.issue(CERTIFICATE_SUBJECT);
        CertificateAuthority.writePkcs12Keystore(client, file("client.p12"));
        Files.writeString(file("certificate.pem"), client.getCertificatePEM());
        Files.writeString(file("key.pem"), client.getPrivateKeyPEM());

        String listeners = "SASL_SSL://127.0.0.1:%d,SSL://127.0.0.1:%d,KERBEROS://".formatted(Ports.reserve(), Ports.reserve());
        Map<String, String> config = new HashMap<>(Map.of("milena.acl.mode", "enforce",
                "listeners", listeners + "127.0.0.1:" + kerberosPort, "advertised.listeners", listeners + "localhost:" + kerberosPort,
                "listener.security.protocol.map", "SASL_SSL:SASL_SSL,SSL:SSL,KERBEROS:SASL_SSL",
                "ssl.keystore.location", CertificateAuthority.writePemKeystore(authority.issue("CN=broker"), file("broker.pem")).toString(),
                "ssl.truststore.location", file("ca.pem").toString(), "listener.name.ssl.ssl.client.auth", "required",
                "sasl.enabled.mechanisms", "PLAIN,SCRAM-SHA-256,SCRAM-SHA-512,OAUTHBEARER,GSSAPI"));
        config.putAll(Map.of("sasl.oauthbearer.jwks.endpoint.url", provider.issuer() + "/jwks",
                "sasl.oauthbearer.expected.issuer", provider.issuer(), "sasl.oauthbearer.expected.audience", "kafka",
                "milena.kerberos.keytab", kdc.addPrincipal("kafka/localhost").toString(),
                "milena.kerberos.principal", "kafka/localhost@" + Kdc.REALM));
        broker = EmbeddedBroker.start(file("data"), new InMemoryMetadataStore(), config);
    }

    Path file(String name) {
        return dir.resolve(name);
    }

    Users users() {
        return broker.broker().access().users();
    }

    /** Kerberos needs a host name. The other logins use an address, because some clients try only IPv6 for {@code localhost}. */
    String bootstrap(Login.Method method) {
        return switch (method) {
            case GSSAPI -> "localhost:" + kerberosPort;
            case CERTIFICATE -> broker.bootstrap("SSL");
            default -> broker.bootstrap("SASL_SSL");
        };
    }

    String tokenEndpoint() {
        return provider.issuer() + "/token";
    }

    String fetchJwt(String clientId) throws IOException, InterruptedException {
        String form = "grant_type=client_credentials&client_id=" + clientId + "&client_secret=" + MockOidcProvider.CLIENT_SECRET;
        HttpRequest request = HttpRequest.newBuilder(URI.create(tokenEndpoint())).version(HttpClient.Version.HTTP_1_1)
                .header("Content-Type", "application/x-www-form-urlencoded").POST(HttpRequest.BodyPublishers.ofString(form)).build();
        return new ObjectMapper().readTree(HttpClient.newHttpClient().send(request, HttpResponse.BodyHandlers.ofString()).body())
                .get("access_token").asText();
    }

    @Override
    public void close() {
        broker.close();
    }
}
