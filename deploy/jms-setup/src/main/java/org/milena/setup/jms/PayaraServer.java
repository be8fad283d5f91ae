package org.milena.setup.jms;

import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** A Payara domain with one server. The affected applications are disabled while their resources change. */
final class PayaraServer implements Server {

    /** A thread has this frame until Payara has loaded all applications. No command reports that. */
    private static final String STARTING_FRAME = "AppServerStartup.doStart";
    private static final Duration POLL = Duration.ofSeconds(3);
    private static final Comparator<Xml> LOAD_ORDER = Comparator.comparing(each -> Integer.valueOf(each.attribute("deployment-order", "100")));

    private final Options options;
    private final Tool asadmin;
    /** The applications that run before a switch from OpenMQ, in the order in which Payara loads them. */
    private final List<Application> enabled = new ArrayList<>();
    private final Set<String> disabled = new HashSet<>();
    private Path directory;
    private Xml domain;
    private PayaraPlan plan;

    PayaraServer(Options options) {
        this.options = options;
        asadmin = new Tool(List.of("sh", options.payara.resolve("bin/asadmin").toString(), "--terse", "--interactive=false"))
                .with(options.toolOptions);
    }

    @Override
    public void inspect(Findings findings) throws IOException {
        directory = Path.of(asadmin.require("__locations").lines().reduce("", (first, last) -> last).strip());
        domain = Xml.parse(configurationFile().toString(), Files.readAllBytes(configurationFile()));
        plan = new PayaraPlan(domain, options, findings);
        ApplicationRules rules = new ApplicationRules(true, Set.of(PayaraPlan.OLD_ADAPTER));
        List<Application> applications = new ArrayList<>();
        for (Xml each : domain.all("application", "object-type", "user").stream().sorted(LOAD_ORDER).toList()) {
            String name = each.attribute("name");
            if (name.equals(ApplicationRules.ADAPTER) && !isEnabled(name)) {
                findings.refuse(name + " is disabled. Enable it first.");
            }
            if (!ApplicationRules.isMilenas(name) && !each.property("archiveType").equals("rar")) {
                Application application = ApplicationScanner.scan(name, location(each));
                rules.check(application, findings);
                applications.add(application);
            }
        }
        if (plan.hasOpenMq()) {
            applications.stream().filter(each -> isEnabled(each.name())).forEach(enabled::add);
        }
        planProperties(applications, findings);
        readBacklog(findings);
    }

    private void planProperties(List<Application> applications, Findings findings) throws IOException {
        SystemProperties properties = new SystemProperties(options, plan::property, plan.hasApplication("milena"), findings);
        boolean usesMilena = SwitchRules.usesMilena(applications)
                || domain.all("application").stream().anyMatch(each -> ApplicationRules.isMilenas(each.attribute("name")));
        properties.nameServer(hostName(), usesMilena);
        if (plan.hasOpenMq()) {
            properties.replaceOldProvider(plan.addressSettings(applications));
            Set<String> names = domain.all("*").stream().map(each -> each.attribute("jndi-name")).filter(name -> !name.isEmpty())
                    .collect(Collectors.toSet());
            try (ArchiveChecks adapter = new ArchiveChecks(options.rar, options.payara.resolve("glassfish/modules"))) {
                new SwitchRules(true, adapter, properties, findings).check(applications, plan.destinations(), names, Set.of());
                properties.requireBroker(adapter, applications.stream().anyMatch(Application::isAffected));
            }
            if (applications.stream().anyMatch(each -> !each.beans().isEmpty())) {
                findings.differs("A message is a dead letter after ten failed deliveries, whether by an exception or a rollback. "
                        + "A bean can choose fewer with endpointExceptionRedeliveryAttempts.");
            }
        }
        plan.setFirst(properties.missing());
    }

    /** As Payara determines it. */
    private static String hostName() {
        try {
            return InetAddress.getLocalHost().getCanonicalHostName();
        } catch (UnknownHostException e) {
            return "localhost";
        }
    }

    @Override
    public Path configurationFile() {
        return directory.resolve("config/domain.xml");
    }

    @Override
    public void stopSenders() throws IOException {
        boolean drained = false;
        try {
            disable(Application::isAffected);
            Findings latest = new Findings(options.abandonMessages);
            readBacklog(latest);
            if (latest.isRefused()) {
                throw new SwitchException(latest.refusals() + " The configuration was not changed.");
            }
            drained = true;
        } finally {
            if (!drained) {
                enableAgain();
            }
        }
    }

    /**
     * Only a restart stops OpenMQ and clears Payara's cached default factory. Payara does not report an application that fails while it starts, but
     * it does for {@code enable}. So it restarts with all of them disabled.
     */
    @Override
    public void apply() throws IOException {
        for (List<String> command : plan.commands()) {
            asadmin.require(command.toArray(String[]::new));
        }
        if (usesOpenMq()) {
            disable(application -> true);
            restart();
        }
        enableAgain();
    }

    @Override
    public String restore(Path backup) throws IOException {
        if (Files.mismatch(backup, configurationFile()) < 0) {
            return "Nothing had changed.";
        }
        Files.write(configurationFile(), Files.readAllBytes(backup));
        restart();
        return "The domain has restarted with its applications.";
    }

    /** The restart returns before Payara loads the applications, and one that is enabled meanwhile may be loaded twice. */
    private void restart() throws IOException {
        asadmin.require("restart-domain", "--domaindir", String.valueOf(directory.getParent()), String.valueOf(directory.getFileName()));
        long start = System.nanoTime();
        while (asadmin.require("generate-jvm-report", "--type=thread").contains(STARTING_FRAME)) {
            if (System.nanoTime() - start > Tool.TIMEOUT.toNanos()) {
                throw new SwitchException("Payara has not finished its start within " + Tool.TIMEOUT.toMinutes() + " minutes.");
            }
            LockSupport.parkNanos(POLL.toNanos());
        }
    }

    private boolean isEnabled(String application) {
        return domain.all("application-ref", "ref", application).stream().noneMatch(ref -> ref.attribute("enabled").equals("false"));
    }

    private void disable(Predicate<Application> which) throws IOException {
        for (Application application : enabled) {
            if (which.test(application) && disabled.add(application.name())) {
                asadmin.require("disable", application.name());
            }
        }
    }

    /** Goes on after a failure, so that one application does not keep the others disabled. */
    private void enableAgain() throws IOException {
        ServerLog log = ServerLog.fromNow(directory.resolve("logs/server.log"));
        List<String> failures = new ArrayList<>();
        for (String application : enabled.stream().map(Application::name).filter(disabled::contains).toList()) {
            Tool.Result result = asadmin.run("enable", application);
            if (!result.succeeded()) {
                failures.add(application + " did not start: " + result.output());
            }
        }
        if (!failures.isEmpty()) {
            throw new SwitchException(String.join("\n", failures) + log.errors());
        }
    }

    /** Payara starts its OpenMQ on first use. One that has no files has never run. */
    private boolean usesOpenMq() {
        return plan.hasOpenMq() && (plan.jmsService().attribute("type").equals("REMOTE") || Files.isDirectory(directory.resolve("imq/instances")));
    }

    private void readBacklog(Findings findings) throws IOException {
        if (!usesOpenMq()) {
            return;
        }
        // Starts the broker if nothing has used it since the domain started. If this fails, so does imqcmd.
        asadmin.run("jms-ping");
        for (Xml host : plan.jmsService().all("jms-host")) {
            new OpenMq(options.payara, host.attribute("host", "localhost") + ":" + resolve(host.attribute("port", "7676")),
                    host.attribute("admin-user-name", "admin"), host.attribute("admin-password", "admin"), options.openMqPasswordFile)
                    .readBacklog(findings);
        }
    }

    /** A property of the server overrides one of its config, which overrides one of the domain. */
    private String resolve(String value) {
        List<Xml> scopes = new ArrayList<>(domain.all("server"));
        scopes.addAll(domain.all("config", "name", "server-config"));
        scopes.add(domain);
        return scopes.stream().flatMap(scope -> scope.all("system-property").stream())
                .filter(each -> value.equals("${" + each.attribute("name") + "}")).findFirst().map(each -> each.attribute("value")).orElse(value);
    }

    private Path location(Xml application) {
        String location = application.attribute("location");
        String root = "${com.sun.aas.instanceRootURI}";
        return Path.of(URI.create(location.startsWith(root) ? directory.toUri() + location.substring(root.length()) : location));
    }
}
