package org.milena.broker.network.tls;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import org.milena.common.text.TextFiles;
import org.milena.protocol.tls.Pem;

/** Where the bytes of a keystore or truststore come from. {@code toString} names the key and the file, and never a secret. */
sealed interface StoreSource {

    int MAX_BYTES = 4 * 1024 * 1024;

    /** @throws IOException its message is a clause that names the cause */
    byte[] read() throws IOException;

    /** Whether a dynamic config has selected it. */
    default boolean isDynamic() {
        return this instanceof DynamicFile;
    }

    /** The keystore that a dynamic config selects in place of this configured one. */
    default StoreSource replacedBy(String key, String location) {
        return new DynamicFile(key, location, this);
    }

    private static byte[] read(Path file) throws IOException {
        if (!Files.isRegularFile(file)) {
            throw new IOException("the file does not exist, is not accessible or is not a regular file");
        }
        if (Files.size(file) > MAX_BYTES) {
            throw new IOException("the file is larger than " + MAX_BYTES + " bytes");
        }
        try {
            return TextFiles.toUtf8(Files.readAllBytes(file)); // leaves a binary store as it is
        } catch (AccessDeniedException e) {
            throw new IOException("the application server has no permission to read the file", e);
        }
    }

    private static Path path(String location) throws IOException {
        try {
            return Path.of(location).toAbsolutePath();
        } catch (InvalidPathException e) {
            throw new IOException("it is not a valid path", e);
        }
    }

    /** PEM text in the configuration. */
    record Inline(String key, String pem) implements StoreSource {

        @Override
        public byte[] read() {
            return pem.getBytes(StandardCharsets.UTF_8);
        }

        @Override
        public String toString() {
            return key;
        }
    }

    /** A file that the static configuration names. */
    record ConfiguredFile(String key, String location) implements StoreSource {

        @Override
        public byte[] read() throws IOException {
            return StoreSource.read(path(location));
        }

        @Override
        public String toString() {
            return key + " (" + location + ")";
        }
    }

    /**
     * PEM certificates whose private key is in another file. Both are read as one content, so a renewal is loaded only when they match.
     *
     * @param inherited whether the key file was configured for a more general keystore, so that this one may have its own key instead
     */
    record WithKeyFile(StoreSource certificates, ConfiguredFile keyFile, boolean inherited) implements StoreSource {

        @Override
        public byte[] read() throws IOException {
            byte[] content = certificates.read();
            if (!Pem.lacksKey(content)) {
                if (inherited) {
                    return content;
                }
                throw new IOException("with a separate key file, the keystore must be a PEM file that contains only certificates");
            }
            try {
                return Pem.join(content, keyFile.read());
            } catch (IOException e) {
                throw new IOException("the key cannot be read: " + e.getMessage(), e);
            }
        }

        @Override
        public boolean isDynamic() {
            return certificates.isDynamic();
        }

        @Override
        public StoreSource replacedBy(String key, String location) {
            return new WithKeyFile(certificates.replacedBy(key, location), keyFile, true);
        }

        @Override
        public String toString() {
            return certificates + (inherited ? " with its own key or " : " and ") + keyFile;
        }
    }

    /** A file that a dynamic config names. Every read checks that it is still in the directory of the configured file. */
    record DynamicFile(String key, String location, StoreSource configured) implements StoreSource {

        @Override
        public byte[] read() throws IOException {
            if (!(configured instanceof ConfiguredFile file)) {
                throw new IOException("the listener has no static ssl.keystore.location");
            }
            Path real = resolveBeside(path(file.location()), path(location));
            if (real == null) { // one message, so that it does not reveal which files exist elsewhere
                throw new IOException("it is not a file in the directory of the configured keystore");
            }
            return StoreSource.read(real);
        }

        /** Null if it leads elsewhere. A link may lead into a subdirectory, as in Kubernetes, or to where the configured file's own link leads. */
        private static Path resolveBeside(Path configured, Path file) {
            try {
                Path directory = configured.resolveSibling(".").toRealPath();
                if (file.getParent() == null || !file.getParent().toRealPath().equals(directory)) {
                    return null;
                }
                Path real = file.toRealPath();
                return real.startsWith(directory) || real.equals(configured.toRealPath()) ? real : null;
            } catch (IOException e) {
                return null;
            }
        }

        @Override
        public String toString() {
            return "the dynamic config " + key + " (" + location.replaceAll("\\p{C}", "?") + ")";
        }
    }
}
