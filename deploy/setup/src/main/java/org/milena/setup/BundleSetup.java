package org.milena.setup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Applies a bundle to a base. An unused base is filled. A base that has had a bundle of the same broker takes only the certificates, and only from a
 * later bundle, so the operator's edits stay. Every other base is refused. The descriptor is written last, so the next run completes one that was
 * killed.
 */
final class BundleSetup {

    /** A variable or system property with one of these would make the server another broker than the bundle's. */
    private static final List<String> IDENTITY = List.of("node.id", "milena.node.id", "broker.id", "milena.broker.id", "broker.rack",
            "milena.broker.rack", SharedConfigs.URL, "milena.datasource.jndi", SecureSetup.ADMIN_PASSWORD);

    private final Path base;
    private final Bundle bundle;
    private final Bundle.Descriptor descriptor;
    private final Map<String, String> variables;
    private final Instant now;
    private final SecurityDirectory security;
    private final FileChanges changes = new FileChanges();

    BundleSetup(Path base, Bundle bundle, Map<String, String> variables, Instant now) {
        this.base = base;
        this.bundle = bundle;
        this.descriptor = bundle.descriptor();
        this.variables = variables;
        this.now = now;
        this.security = new SecurityDirectory(base.resolve("security"));
    }

    /** Returns the lines to print. */
    List<String> run(boolean serverRunning) throws GeneralSecurityException, IOException {
        Path record = base.resolve(Bundle.DESCRIPTOR);
        boolean filled = Files.exists(record);
        if (filled) {
            Bundle.Descriptor applied = Bundle.Descriptor.parse(new BrokerProperties(record));
            if (!applied.isSameBroker(descriptor)) {
                throw new SetupException(base + " belongs to " + applied + ", but this is the bundle of " + descriptor
                        + ". Give this broker's own bundle, or set MILENA_BASE to an empty directory.");
            }
            if (descriptor.issued().equals(applied.issued())) {
                return List.of();
            }
            if (descriptor.issued().isBefore(applied.issued())) {
                return List.of("The bundle is ignored, because this broker has had a later one, of " + applied.issued() + ".");
            }
        } else {
            requireUnused();
        }
        requireCurrentCertificate();
        List<String> report = filled ? renew() : fill();
        if (serverRunning) { // Last, so that no broker is stopped for a bundle that it would refuse.
            throw new SetupException("Milena is running in " + base + ", and cannot take a new bundle. Stop it first.");
        }
        changes.put(record, descriptor.text());
        changes.commit();
        return report;
    }

    private void requireUnused() {
        List<X509Certificate> roots = security.currentRoots();
        boolean hasOtherCa = !roots.isEmpty() && !roots.containsAll(bundle.key().chain().subList(1, bundle.key().chain().size()));
        if (SecureSetup.hasData(base) || hasOtherCa) {
            throw new SetupException(base + " belongs to a broker that has run or been secured without a bundle. "
                    + "Set MILENA_BASE to an empty directory.");
        }
    }

    private void requireCurrentCertificate() {
        if (now.isAfter(expiry())) {
            throw new SetupException("The bundle's certificate expired at " + expiry() + ". Write new bundles with bin/milena cluster renew.");
        }
    }

    private Instant expiry() {
        return bundle.key().chain().get(0).getNotAfter().toInstant();
    }

    private List<String> fill() throws GeneralSecurityException, IOException {
        ServerEnvironment environment = new ServerEnvironment(base.resolve("server.env"), variables);
        IDENTITY.forEach(environment::requireUnset);
        environment.setPortOffset(descriptor.broker().portOffset(), changes);
        bundle.databaseCa().ifPresent(pem -> changes.putPublic(base.resolve(MetadataDatabase.CA_IN_BASE), pem));
        putXaName();
        Summary secured = new SecureSetup(base, Options.of(bundle), mergedConfigs(), environment, changes).prepare(now);
        List<String> report = new ArrayList<>();
        report.add(base + " is now " + descriptor + ", in zone " + descriptor.broker().zone() + ".");
        secured.notes().forEach(note -> report.add("Note: " + note));
        return report;
    }

    /** The operator may have added configs after {@code init}. */
    private BrokerProperties mergedConfigs() {
        BrokerProperties properties = new BrokerProperties(base.resolve("milena.properties"));
        List<String> conflicts = new ArrayList<>(properties.keys("broker\\.id|datasource\\.jndi"));
        for (String key : bundle.configs().keys(".*")) {
            String value = bundle.configs().get(key).orElse("");
            if (properties.get(key).filter(own -> !own.equals(value)).isPresent()) {
                conflicts.add(key);
            }
            properties.set(key, value);
        }
        if (!conflicts.isEmpty()) {
            throw new SetupException(properties + " contradicts the bundle in " + conflicts + ". Remove that. To override a config of the bundle, "
                    + "edit the file after bin/milena init --bundle.");
        }
        return properties;
    }

    /**
     * Every new transaction log gets a name of its own. Under the name of a lost log, recovery would roll back that log's prepared branches, also
     * those whose other branches have committed. Under a new name they stay in doubt, for the operator to decide. A name that the operator has
     * written stays, and so does the launcher's refusal of a log without a name.
     */
    private void putXaName() throws IOException {
        Path file = base.resolve("wildfly/tx-node-id");
        boolean hasName = Files.exists(file) && Files.size(file) > 0;
        if (!hasName && !Files.exists(base.resolve("wildfly/data/tx-object-store"))) {
            changes.put(file, descriptor.xaName() + "-" + RandomText.hex(4) + "\n");
        }
    }

    private List<String> renew() throws GeneralSecurityException, IOException {
        X509Certificate current = PemFiles.certificates(security.keystore()).get(0);
        X509Certificate renewed = bundle.key().chain().get(0);
        if (!Authority.isGenerated(current) || !Host.namedBy(renewed).containsAll(Host.namedBy(current))) {
            throw new SetupException(security.keystore() + " has another CA or further host names, which the bundle's certificate would drop. "
                    + "Renew it with bin/milena secure, and start without this bundle.");
        }
        Stream<X509Certificate> ownRoots = security.currentRoots().stream().filter(root -> !Authority.isGenerated(root));
        ServerIdentity identity = ServerIdentity.verify(bundle.key(), Stream.concat(bundle.roots().stream(), ownRoots).toList(),
                List.of(descriptor.broker().host()), now);
        security.putRoots(identity, changes);
        Path truststore = base.resolve("wildfly/configuration").resolve(WildFlyConfiguration.TRUSTSTORE);
        if (Files.exists(truststore)) {
            changes.put(truststore, identity.truststore());
        }
        changes.put(security.keystore(), PemFiles.format(identity.presented()));
        changes.put(base.resolve("wildfly/configuration").resolve(WildFlyConfiguration.KEYSTORE), identity.keystore());
        return List.of("The broker has the bundle's new certificate, which is valid until " + expiry() + ". Its configs are unchanged.");
    }
}
