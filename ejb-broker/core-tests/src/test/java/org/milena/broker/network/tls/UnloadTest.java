package org.milena.broker.network.tls;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.broker.testing.OtherClassLoader;
import org.milena.testing.CertificateAuthority;
import org.milena.testing.SecondTier;
import org.milena.testing.Wait;
import org.milena.testing.process.ExternalProcess;
import org.milena.testing.process.Jvm;

/** The thread that started and stopped a broker can end after BoringSSL has been unloaded; see {@link NativeCalls}. A failure crashes the JVM. */
@EnabledOnOs(OS.LINUX)
@SecondTier
class UnloadTest {

    /** Runs within the other class loader. A member of a cluster also loads the library for its connections to other brokers. */
    static final class Deployment implements Consumer<Path> {
        @Override
        public void accept(Path directory) {
            EmbeddedBroker.startMember(directory.resolve("data"), new InMemoryMetadataStore(), Map.of("listeners", "SSL://127.0.0.1:0",
                    "milena.tls.provider", "boringssl", "milena.segment.cache.bytes", "0",
                    "ssl.keystore.location", directory.resolve("broker.pem").toString())).close();
            assertThat(isLoaded()).isTrue();
        }
    }

    @Test
    void theDeployingThreadEndsAfterTheLibraryIsUnloaded(@TempDir Path directory) throws IOException {
        CertificateAuthority.writePemKeystore(new CertificateAuthority().issue("CN=broker"), directory.resolve("broker.pem"));
        List<Path> classPath = List.of(System.getProperty("java.class.path").split(":")).stream().map(Path::of).toList();
        try (ExternalProcess jvm = Jvm.start(classPath, UnloadTest.class.getName(), List.of(directory.toString()))) {
            jvm.awaitSuccess(ExternalProcess.PATIENCE);
        }
    }

    public static void main(String[] arguments) throws Exception {
        FutureTask<Path> deployer = new FutureTask<>(() -> {
            assertThat(OtherClassLoader.live(Deployment.class, Path.of(arguments[0])).isReleased()).isTrue();
            Wait.until("BoringSSL is unloaded", () -> {
                System.gc();
                return !isLoaded();
            });
            return Path.of("/proc/thread-self").toRealPath();
        });
        new Thread(deployer).start();
        Path task = deployer.get();
        Wait.until("the native thread has ended", () -> !Files.exists(task));
    }

    private static boolean isLoaded() {
        try {
            return Files.readString(Path.of("/proc/self/maps")).contains("libnetty_tcnative");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
