package org.milena.broker.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The product sends HTTP only through {@code org.milena.common.http}, so that one set of rules applies. */
class OutgoingHttpTest {

    private static final List<String> CLIENTS = List.of("java.net.http", "URLConnection", ".openConnection(", ".openStream(", " HTTP/1.",
            "jakarta.ws.rs.client", "jetty.client", "org.apache.http", "org.apache.hc", "okhttp", "HttpsJwks", "RemoteJWKSet",
            "JWKSourceBuilder", "ResourceRetriever", "toHTTPRequest().send(", "ProviderMetadata.resolve(");
    private static final List<String> EXCEPTIONS = List.of(
            "CertificateProbe.java", // needs the address of its own socket, sends no credentials and uses no response
            "LocalRestClient.java", // sets up the client of Kafka's Connect runtime
            "ModuleConfigFiles.java", // opens the URL of a class loader's resource
            "RuntimeClassLoader.java", // serves the entries of its own jars as URLs
            "ServerPhase.java", // opens the URL of a local file
            "UrlParts.java"); // only parses URLs, with a handler that refuses to connect

    @Test
    void noOtherMainCodeOpensHttp() throws IOException {
        Path root = SourceTree.root();
        List<String> found = new ArrayList<>();
        for (Path file : SourceTree.files(Set.of("java"))) {
            String path = root.relativize(file).toString().replace(File.separatorChar, '/');
            if (path.contains("/src/main/") && !path.startsWith("arquillian-tests/") && !path.contains("/org/milena/common/http/")
                    && CLIENTS.stream().anyMatch(Files.readString(file)::contains)) {
                found.add(file.getFileName().toString());
            }
        }
        assertThat(found).as("files that open HTTP without HttpSender").containsExactlyInAnyOrderElementsOf(EXCEPTIONS);
    }
}
