package org.milena.setup;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;
import org.milena.protocol.tls.CertifiedKey;
import org.milena.protocol.tls.Pem;

/**
 * What one broker needs to join its cluster, as a ZIP file. It has no path of any machine, and never the key of the CA.
 *
 * @param configs    the broker's configs, except for those that {@link SecureSetup} derives from its address and certificate
 * @param key        the broker's key, with a chain that ends with the cluster's CA
 * @param roots      the CAs to trust, which are two during a rotation; empty in a bundle of release 0.5
 * @param databaseCa the PEM certificates that verify PostgreSQL's
 */
record Bundle(Descriptor descriptor, BrokerProperties configs, CertifiedKey key, List<X509Certificate> roots, Optional<String> databaseCa) {

    static final String DESCRIPTOR = "bundle.properties";
    static final String DATABASE_CA = "database-ca.pem";
    private static final String CONFIGS = "milena.properties";
    private static final String KEY = "broker.pem";
    private static final String FORMAT = "1";
    private static final int MAX_CONTENT_BYTES = 4 << 20;

    /**
     * Identifies a bundle. A base keeps the descriptor of the last bundle that it was given.
     *
     * @param cluster a random name, which is not Kafka's cluster id: the first broker to start chooses that
     * @param xaName  the beginning of the server's name in XA transactions; see {@link BundleSetup}
     * @param ipv6    whether a broker or database of the cluster has an IPv6 address
     */
    record Descriptor(String cluster, ClusterBroker broker, String xaName, boolean ipv6, Instant issued) {

        static Descriptor parse(BrokerProperties file) {
            if (!file.require("format").equals(FORMAT)) {
                throw new SetupException(file + " was written by a later release of Milena. Use that release on this machine.");
            }
            try {
                ClusterBroker broker = ClusterBroker.parse(Integer.parseInt(file.require("node.id")), file.require("broker"));
                return new Descriptor(file.require("cluster"), broker, file.require("xa.name"), Boolean.parseBoolean(file.require("ipv6")),
                        Instant.parse(file.require("issued")));
            } catch (NumberFormatException | DateTimeParseException e) {
                throw new SetupException(file + " is damaged: " + e.getMessage() + ".");
            }
        }

        String text() {
            return String.join("\n", "# Identifies the bundle of this broker. Its configs are in milena.properties.", "format=" + FORMAT,
                    "cluster=" + cluster, "node.id=" + broker.id(), "broker=" + broker, "xa.name=" + xaName, "ipv6=" + ipv6, "issued=" + issued, "");
        }

        boolean isSameBroker(Descriptor other) {
            return cluster.equals(other.cluster) && broker.equals(other.broker);
        }

        @Override
        public String toString() {
            return "broker " + broker.id() + " (" + broker.address() + ") of cluster " + cluster;
        }
    }

    /** The descriptor is the last entry, so a truncated file that still has it is complete. */
    byte[] zip() throws GeneralSecurityException, IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            add(zip, CONFIGS, configs.content("cluster"));
            add(zip, KEY, PemFiles.format(key).getBytes(UTF_8));
            add(zip, SecurityDirectory.ROOTS, PemFiles.format(roots).getBytes(UTF_8));
            if (databaseCa.isPresent()) {
                add(zip, DATABASE_CA, databaseCa.get().getBytes(UTF_8));
            }
            add(zip, DESCRIPTOR, descriptor.text().getBytes(UTF_8));
        }
        return bytes.toByteArray();
    }

    private static void add(ZipOutputStream zip, String name, byte[] content) throws IOException {
        zip.putNextEntry(new ZipEntry(name));
        zip.write(content);
    }

    static Bundle read(Path file) {
        try {
            Map<String, byte[]> entries = entries(InputFiles.bytes(file));
            Descriptor descriptor = Descriptor.parse(new BrokerProperties(DESCRIPTOR + " in " + file, required(entries, DESCRIPTOR)));
            Optional<String> databaseCa = Optional.ofNullable(entries.get(DATABASE_CA)).map(pem -> new String(pem, UTF_8));
            byte[] roots = entries.get(SecurityDirectory.ROOTS);
            return new Bundle(descriptor, new BrokerProperties(CONFIGS + " in " + file, required(entries, CONFIGS)),
                    new Pem(required(entries, KEY)).certifiedKey(null), roots == null ? List.of() : new Pem(roots).certificates(), databaseCa);
        } catch (IOException | GeneralSecurityException | IllegalArgumentException e) {
            throw new SetupException(file + " is not a complete bundle (" + e.getMessage() + "). Copy the file that bin/milena cluster wrote again.");
        }
    }

    /** Unlike ZipFile, ZipInputStream verifies the checksums. The names of entries never become paths. */
    private static Map<String, byte[]> entries(byte[] archive) throws IOException {
        Map<String, byte[]> entries = new HashMap<>();
        int remaining = MAX_CONTENT_BYTES;
        try (ZipInputStream zip = new ZipInputStream(new ByteArrayInputStream(archive))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                byte[] content = zip.readNBytes(remaining + 1);
                remaining -= content.length;
                if (remaining < 0) {
                    throw new IOException("its contents exceed 4 MiB");
                }
                entries.put(entry.getName(), content);
            }
        }
        return entries;
    }

    private static byte[] required(Map<String, byte[]> entries, String name) throws IOException {
        if (!entries.containsKey(name)) {
            throw new IOException("it lacks " + name);
        }
        return entries.get(name);
    }

    /** Omits the secrets. */
    @Override
    public String toString() {
        return "Bundle[" + descriptor + "]";
    }
}
