package org.milena.testing.oidc;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.milena.testing.process.ExternalProcess;

/**
 * An OpenID Connect provider in a child process. It accepts every client id with {@link #CLIENT_SECRET}, and signs with a new RSA key.
 *
 * <ul>
 * <li>A browser gets a form with the field {@code #claims} and the button {@code #login}. The field takes a JSON object that overrides the token's
 *     claims.
 * <li>Without a browser, request {@code /authorize} with the optional parameters {@code claims} and {@code userinfo} (JSON objects), and
 *     {@code signature} ({@code none} or {@code wrong}).
 * <li>The client credentials grant at {@code /token} returns a JWT with the client id as {@code sub} and {@code kafka} as {@code aud}. The form
 *     parameter {@code claims} overrides them. The keys are at {@code /jwks}.
 * </ul>
 */
public final class MockOidcProvider implements AutoCloseable {

    public static final String CLIENT_SECRET = "secret-of-the-mock-provider";

    private static final Path INSTALLATION = Path.of("arquillian-tests", "support", "target", "node");

    private final ExternalProcess process;
    private final int port;

    private MockOidcProvider(ExternalProcess process, int port) {
        this.process = process;
        this.port = port;
    }

    /** Skips the calling test if the provider is not installed, or fails it with {@code -Dmilena.clients.required=true}. */
    public static MockOidcProvider start(int port) throws IOException {
        Optional<Path> installed = Stream.iterate(Path.of("").toAbsolutePath(), Objects::nonNull, Path::getParent)
                .map(root -> root.resolve(INSTALLATION)).filter(node -> Files.isDirectory(node.resolve("node_modules"))).findFirst();
        String missing = "oauth2-mock-server is not installed: run .ci/install-clients";
        if (installed.isEmpty() && Boolean.getBoolean("milena.clients.required")) {
            throw new AssertionError(missing);
        }
        Assumptions.assumeTrue(installed.isPresent(), missing);
        ExternalProcess process;
        try (InputStream script = MockOidcProvider.class.getResourceAsStream("provider.mjs")) {
            process = new ExternalProcess("the OIDC provider", new ProcessBuilder("node", "--input-type=module", "--eval",
                    new String(script.readAllBytes(), StandardCharsets.UTF_8), String.valueOf(port), CLIENT_SECRET)
                    .directory(installed.get().toFile()).start());
        }
        process.await("the start of the OIDC provider", ExternalProcess.PATIENCE, output -> output.contains("ready"));
        return new MockOidcProvider(process, port);
    }

    /** On {@code localhost}, which for a browser is another site than a server on 127.0.0.1. */
    public static String issuer(int port) {
        return "http://localhost:" + port;
    }

    public String issuer() {
        return issuer(port);
    }

    /** Returns when the port is closed. */
    @Override
    public void close() {
        process.close();
        process.awaitExit(ExternalProcess.PATIENCE);
    }
}
