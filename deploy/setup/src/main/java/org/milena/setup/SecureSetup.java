package org.milena.setup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * One run of the command on a stopped server. Nothing is written until every check has passed. {@code milena.properties} is replaced last and marks
 * the installation as secured, so the next run completes one that was killed.
 */
final class SecureSetup {

    static final String MANUAL_STEPS = "\"Securing a running cluster\" in the manual";
    static final String ADMIN_PASSWORD = "milena.admin.password";
    private static final String KEYSTORE = "ssl.keystore.location";
    private static final String TRUSTSTORE = "ssl.truststore.location";
    private static final String ACL_MODE = "milena.acl.mode";
    private static final int MIN_PASSWORD_LENGTH = 8;
    /** The broker reads security keys from outside its file only with the prefix. */
    private static final List<String> OVERRIDES = List.of("listeners", "milena.listeners", "advertised.listeners", "milena.advertised.listeners",
            "listener.security.protocol.map", "milena.listener.security.protocol.map", "milena.inter.broker.listener.name", ACL_MODE,
            "milena.security.inter.broker.protocol", "milena.ssl.keystore.location", "milena.sasl.enabled.mechanisms",
            "milena.allow.everyone.if.no.acl.found", "milena.connect.advertised.url", "milena.sql.advertised.url");

    private final Path base;
    private final Options options;
    private final SecurityDirectory security;
    private final BrokerProperties properties;
    private final ServerEnvironment environment;
    private final Path standaloneXml;
    private final WildFlyConfiguration wildFly;
    private final boolean securedBefore;
    private final FileChanges changes;
    private final List<String> notes = new ArrayList<>();

    SecureSetup(Path base, Options options, Map<String, String> variables) {
        this(base, options, new BrokerProperties(base.resolve("milena.properties")), new ServerEnvironment(base.resolve("server.env"), variables),
                new FileChanges());
    }

    /** For a caller that has changes of its own, which it commits together with those of {@link #prepare}. */
    SecureSetup(Path base, Options options, BrokerProperties properties, ServerEnvironment environment, FileChanges changes) {
        this.base = base;
        this.options = options;
        this.properties = properties;
        this.environment = environment;
        this.changes = changes;
        security = new SecurityDirectory(base.resolve("security"));
        standaloneXml = base.resolve("wildfly/configuration/standalone.xml");
        wildFly = new WildFlyConfiguration(standaloneXml, environment);
        securedBefore = namesOwnFile(KEYSTORE, security.keystore()) && Files.exists(standaloneXml.resolveSibling(WildFlyConfiguration.KEYSTORE));
    }

    /** Also true if the base has been moved since. */
    private boolean namesOwnFile(String key, Path file) {
        return properties.get(key).filter(value -> value.endsWith("/" + base.relativize(file))).isPresent();
    }

    Summary run(Instant now) throws GeneralSecurityException, IOException {
        Summary summary = prepare(now);
        changes.commit();
        return summary;
    }

    /** Computes the changes, and writes nothing. */
    Summary prepare(Instant now) throws GeneralSecurityException, IOException {
        checkInstallation();
        Listeners listeners = new Listeners(properties, securedBefore);
        Host previous = listeners.bootstrap().host();
        List<Host> hosts = configureAddresses(listeners);
        ServerIdentity identity = security.prepare(options, hosts, now, changes);
        if (securedBefore && !security.currentRoots().contains(identity.roots().get(0))) {
            notes.add("The CA has changed. Clients and the other brokers reject this broker until they trust the new " + security.roots() + ".");
        }
        String server = configureHttps(identity, listeners);
        configureServices(server, previous);
        configureBroker();
        ClientConfigs clients = new ClientConfigs(listeners.bootstrap().toString(), security.roots(), listeners.passwordMechanism());
        Optional<String> password = adminPassword();
        password.ifPresent(known -> configureAdmin(known, clients));
        changes.put(base.resolve("milena.properties"), properties.content(options.bundledKey == null ? "secure" : "--bundle"));
        String console = server + "/" + environment.config("milena.web.context.root").orElse("milena").replaceAll("^/|/$", "");
        return new Summary(security, identity.certificate(), listeners.bindAddress(), console, clients, password, properties.changedKeys(), notes);
    }

    private void checkInstallation() {
        OVERRIDES.forEach(environment::requireUnset);
        OVERRIDES.forEach(wildFly::requireNoProperty);
        wildFly.requireNoProperty(ADMIN_PASSWORD);
        if (options.join != null && !Files.exists(options.join.resolve(SecurityDirectory.PASSWORD))) {
            throw new SetupException(options.join + " has no readable file " + SecurityDirectory.PASSWORD
                    + ". --join needs a copy of the first broker's directory security/cluster.");
        }
        if (!securedBefore) {
            checkFirstRun();
        }
    }

    private void checkFirstRun() {
        if (options.renew) {
            throw new SetupException(base + " has no certificate of this command to renew. Check MILENA_BASE, or leave out --renew.");
        }
        List<String> keystores = properties.keys("(listener\\.name\\..*\\.)?ssl\\.key(store)?\\..*");
        if (!keystores.isEmpty()) {
            throw new SetupException("milena.properties already configures TLS. Remove " + keystores + ", or see " + MANUAL_STEPS + ".");
        }
        if (hasData(base) && !options.existingData) {
            throw new SetupException("This broker has run before, and its clients would lose access until they have logins and ACLs. To keep the "
                    + "data, reset admin's password and go ahead, stop all brokers of the cluster and add --existing-data. To avoid downtime, see "
                    + MANUAL_STEPS + ".");
        }
        if (hasData(base)) {
            changes.put(base.resolve("reset-admin-password"), ""); // the first password is in the log, and was sent without TLS
            notes.add("admin gets this password within seconds of the start. Other users and tokens stay valid. An ACL mode that was set in the "
                    + "console or with kafka-configs overrides milena.properties: check it on the console's Security page.");
        } else if (options.join == null && options.bundledKey == null && Stream.of("milena.datasource.url", "milena.datasource.jndi")
                .anyMatch(key -> environment.config(key).or(() -> properties.get(key)).isPresent())) {
            notes.add("This is set up as the first broker of a new cluster. If another broker uses the database, run the command again with --join.");
        }
    }

    static boolean hasData(Path base) {
        return Stream.of("meta.properties", "metadata", "logs/meta.properties").map(base::resolve).anyMatch(Files::exists);
    }

    /** Returns the hosts that the certificate must name, the advertised one first. */
    private List<Host> configureAddresses(Listeners listeners) {
        Host previous = listeners.bootstrap().host();
        List<Host> hosts = options.hosts.isEmpty() ? List.of(previous) : options.hosts.stream().map(Host::parse).toList();
        if (hosts.stream().anyMatch(Host::isAllInterfaces)) {
            throw new SetupException("Clients cannot connect to 0.0.0.0. Give the name or address at which they reach this broker with --host.");
        }
        Host kafka = listeners.bindAddress().host();
        Host web = environment.webAddress();
        if (options.bind != null) {
            kafka = Host.parse(options.bind);
            web = kafka;
        } else if (!securedBefore || !hosts.get(0).equals(previous)) {
            kafka = kafka.reaching(hosts);
            web = web.isLoopback() && !kafka.isLoopback() ? kafka : web.reaching(hosts);
        }
        if (hosts.get(0).isIpv6() && !environment.usesIpv6(web)) {
            throw new SetupException("The server uses only IPv4. For an IPv6 address, add -Djava.net.preferIPv4Stack=false to JAVA_OPTS.");
        }
        listeners.secure(hosts.get(0), kafka, options.port);
        environment.setWebAddress(web, changes);
        if (hosts.get(0).isLoopback() && options.bundledKey == null) {
            notes.add("Only clients on this machine can connect. For others, run the command again with --host and this machine's name.");
        }
        return Stream.concat(hosts.stream(), listeners.advertisedHosts().stream()).distinct().toList();
    }

    /** Returns the URL of the application server. */
    private String configureHttps(ServerIdentity identity, Listeners listeners) throws GeneralSecurityException, IOException {
        int port = wildFly.useHttpsOnly();
        if (port == listeners.bindAddress().port()) {
            throw new SetupException("HTTPS needs the port " + port + ". Choose another for Kafka with --port.");
        }
        changes.put(standaloneXml.resolveSibling(WildFlyConfiguration.KEYSTORE), identity.keystore());
        if (wildFly.useTruststore()) {
            changes.put(standaloneXml.resolveSibling(WildFlyConfiguration.TRUSTSTORE), identity.truststore());
        } else {
            notes.add("The server keeps your javax.net.ssl.trustStore. Import " + security.roots()
                    + " into it with keytool, or Connect and SQL cannot reach the other servers of a cluster.");
        }
        changes.put(standaloneXml, wildFly.content());
        return "https://" + listeners.bootstrap().host().withPort(port);
    }

    /** By default a service advertises an IP address, which the certificate may lack. The keys are set even without the add-on, which may follow. */
    private void configureServices(String server, Host previous) {
        for (String service : List.of("connect", "sql")) {
            String key = "milena." + service + ".advertised.url";
            String path = "/milena-" + service;
            String current = properties.get(key).orElse("");
            boolean generated = securedBefore && current.matches("https://\\[?" + Pattern.quote(previous.name()) + "]?:\\d+" + path);
            if (generated || !current.startsWith("https://")) {
                properties.set(key, server + path);
            }
        }
        properties.keys(".*\\.url").stream().filter(key -> properties.get(key).orElse("").startsWith("http://"))
                .forEach(key -> notes.add(key + " uses HTTP. If it names a secured server, change it to HTTPS."));
    }

    /** A later run reports what the operator has relaxed since, but does not undo it. */
    private void configureBroker() {
        properties.set(KEYSTORE, security.keystore().toString());
        if (properties.get(TRUSTSTORE).isEmpty() && properties.get("ssl.truststore.certificates").isEmpty()
                || securedBefore && namesOwnFile(TRUSTSTORE, security.roots())) {
            properties.set(TRUSTSTORE, security.roots().toString()); // the broker passes it to the Kafka clients of Connect and SQL
        }
        if (!securedBefore) {
            properties.set(ACL_MODE, "enforce");
            properties.setIfAbsent("milena.metrics.login", "true");
        }
        if (!properties.get(ACL_MODE).equals(Optional.of("enforce"))) {
            notes.add("ACLs are not enforced by milena.properties. Set " + ACL_MODE + "=enforce.");
        }
        if (properties.get("allow.everyone.if.no.acl.found").filter(Boolean::parseBoolean).isPresent()) {
            notes.add("allow.everyone.if.no.acl.found opens each resource without ACLs to every user. Remove it unless you intend that.");
        }
        if (!properties.get("milena.schema.registry.anonymous.access").orElse("none").equals("none")) {
            notes.add("milena.schema.registry.anonymous.access opens the registry without a login. Remove it unless you intend that.");
        }
    }

    /** Empty if the operator has removed the first password from a secured installation. */
    private Optional<String> adminPassword() {
        Optional<String> external = environment.config(ADMIN_PASSWORD);
        Optional<String> configured = external.or(() -> properties.get(ADMIN_PASSWORD));
        if (securedBefore && (hasData(base) || options.join == null)) {
            return configured;
        }
        if (options.join == null) {
            return Optional.of(configured.orElseGet(RandomText::password));
        }
        Optional<String> shared = Optional.of(InputFiles.password(options.join.resolve(SecurityDirectory.PASSWORD)));
        if ((securedBefore ? external : configured).isPresent() && !configured.equals(shared)) {
            throw new SetupException(ADMIN_PASSWORD + " differs from the cluster's password in " + options.join + ". Remove it from this broker.");
        }
        return shared;
    }

    static void requireValidPassword(String password) {
        if (password.length() < MIN_PASSWORD_LENGTH || !password.equals(password.trim()) || password.chars().anyMatch(Character::isISOControl)) {
            throw new SetupException(ADMIN_PASSWORD + " needs at least 8 characters, without control characters or blanks at its ends.");
        }
    }

    private void configureAdmin(String password, ClientConfigs clients) {
        requireValidPassword(password);
        if (environment.config(ADMIN_PASSWORD).isEmpty()) {
            properties.set(ADMIN_PASSWORD, password);
        }
        changes.put(security.cluster().resolve(SecurityDirectory.PASSWORD), password + "\n");
        clients.putAll(security.path(), password, changes);
    }
}
