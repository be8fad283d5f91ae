package org.milena.setup.jms;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.jar.JarFile;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.milena.setup.move.MovePlan.Journal;

/**
 * A standalone WildFly: the operator's own, or the one of a Milena installation. All changes are one batch, made while no application runs.
 *
 * <p>The server then starts suspended. No request or message reaches an application until all are deployed, and a bean that cannot be activated
 * fails the operation {@code resume}. During a normal start it would end the server's process. Messages are moved before that operation.
 */
final class WildFlyServer implements Server {

    private static final String READ_DEPLOYMENTS = "/deployment=*:read-resource(include-runtime=true)";
    private static final String READ_RUNTIME = "/core-service=platform-mbean/type=runtime:read-attribute(name=";
    private static final String API_MODULES = "modules/system";
    /** The adapter also reads these from environment variables. */
    private static final List<String> VARIABLES = List.of(SystemProperties.BOOTSTRAP_SERVERS, SystemProperties.CLIENT_CONFIG_FILE,
            SystemProperties.SERVER_NAME, SystemProperties.STRICT, SystemProperties.ALLOWED_PACKAGES);

    private final Options options;
    private final List<String> operations = new ArrayList<>();
    private final Map<String, String> addedProperties = new LinkedHashMap<>();
    private JBossCli cli;
    private JsonNode environment;
    private Map<String, JsonNode> deployments;
    private Map<String, JsonNode> paths;
    private WildFlyPlan plan;
    private MessageMove move;
    private boolean hasInterruptedMove;
    private boolean isAdminOnly;
    /** Whether this run has resumed a server that an interrupted switch had left with Artemis. */
    private boolean wasResumed;
    private Path createdLink;

    WildFlyServer(Options options) {
        this.options = options;
        cli = new JBossCli(new Tool(isMilenas() ? List.of("sh", options.launcher.toString(), "cli")
                : List.of("sh", options.wildFly.resolve("bin/jboss-cli.sh").toString(), "--connect")).with(options.toolOptions));
    }

    @Override
    public void inspect(Findings findings) throws IOException {
        String variables = VARIABLES.stream().map(name -> "${env." + name.replace('.', '_').toUpperCase(Locale.ROOT) + ":}")
                .collect(Collectors.joining("|"));
        List<JsonNode> results = cli.read(List.of("/core-service=server-environment:read-resource(include-runtime=true)", READ_DEPLOYMENTS,
                "/subsystem=*:read-resource(recursive=true,resolve-expressions=true,include-defaults=false)", "/extension=*:read-resource",
                "/path=*:read-resource(resolve-expressions=true)", "/deployment-overlay=*:read-resource", READ_RUNTIME + "system-properties)",
                READ_RUNTIME + "name)", "/socket-binding-group=*/remote-destination-outbound-socket-binding=*:read-resource",
                ":resolve-expression(expression=\"" + variables + "\")", ":read-attribute(name=running-mode)"));
        environment = results.get(0);
        deployments = JBossCli.byName(results.get(1));
        watchProcess(results.get(7).asText());
        paths = JBossCli.byName(results.get(4));
        List<String> values = List.of(results.get(9).asText().split("\\|", -1));
        UnaryOperator<String> current = name -> results.get(6).path(name).asText(VARIABLES.contains(name) ? values.get(VARIABLES.indexOf(name)) : "");
        move = new MessageMove(options, Path.of(environment.path("home-dir").asText(), API_MODULES), Path.of(environment.path("data-dir").asText()),
                current);
        isAdminOnly = results.get(10).asText().equals("ADMIN_ONLY");
        JsonNode messaging = JBossCli.byName(results.get(2)).get("messaging-activemq");
        boolean hasArtemis = messaging != null && !messaging.path("server").isEmpty();
        boolean beginsAgain = hasArtemis && wasResumed;
        if (move.isUnfinished() && !beginsAgain) {
            inspectUnfinishedMove(hasArtemis, findings);
            return;
        }
        planDeployment(findings);
        plan = new WildFlyPlan(JBossCli.byName(results.get(2)), JBossCli.byName(results.get(3)).keySet(), options.destinations(), findings);
        plan.artemis().refuseOtherBrokers(JBossCli.byName(results.get(8)).keySet(), findings);
        operations.addAll(plan.operations());
        planProperties(current, scan(findings), findings);
        JBossCli.byName(results.get(5)).keySet().forEach(name -> findings.note("The descriptors in the overlay " + name + " were not checked."));
        readBacklog(findings);
    }

    private List<Journal> readBacklog(Findings findings) throws IOException {
        return plan.artemis().readBacklog(cli, options.moveMessages, path -> content(path, paths), findings);
    }

    /** With Artemis in the configuration, the earlier run ended before its change, or the operator has gone back. Its files are then outdated. */
    private void inspectUnfinishedMove(boolean hasArtemis, Findings findings) throws IOException {
        if (hasArtemis && options.check) {
            findings.change("resume the server after an interrupted switch, and begin that switch again");
        } else if (hasArtemis) {
            cli.run(List.of(isAdminOnly ? "reload --start-mode=normal" : ":resume"));
            wasResumed = true;
            findings.note("An interrupted switch had left Artemis in the configuration, and the server has been resumed.");
            inspect(findings);
        } else if (options.moveMessages) {
            hasInterruptedMove = true;
            findings.change("finish the interrupted move of Artemis' messages, and resume the server");
            move.requireBrokerAddress(findings);
        } else {
            findings.refuse("The move of Artemis' messages is unfinished. Repeat the command with --move-messages.");
        }
    }

    @Override
    public boolean hasInterruptedMove() {
        return hasInterruptedMove;
    }

    private boolean movesMessages() {
        return hasInterruptedMove || (options.moveMessages && plan.artemis().isEmbedded());
    }

    /** @param jvmName the process id and the host. The process is not visible from another container */
    private void watchProcess(String jvmName) {
        if (jvmName.matches("\\d+@.*")) {
            ProcessHandle.of(Long.parseLong(jvmName.substring(0, jvmName.indexOf('@'))))
                    .ifPresent(process -> cli = new JBossCli(cli.tool().endingWith(() -> !process.isAlive())));
        }
    }

    private void planDeployment(Findings findings) {
        if (!hasAdapter()) {
            findings.change("deploy " + options.rar);
            if (!isMilenas()) {
                operations.add("deploy " + JBossCli.quote(options.rar.toAbsolutePath().toString()) + " --name=" + WildFlyPlan.RAR
                        + " --runtime-name=" + WildFlyPlan.RAR);
            }
        } else if (!isRunning(WildFlyPlan.RAR)) {
            findings.refuse(WildFlyPlan.RAR + " is disabled or has failed. Enable it, or remove it to have it deployed again.");
        }
    }

    private List<Application> scan(Findings findings) throws IOException {
        List<Application> applications = new ArrayList<>();
        for (JsonNode deployment : deployments.values()) {
            String name = deployment.path("runtime-name").asText();
            Path content = content(deployment.at("/content/0"), paths);
            if (ApplicationRules.isMilenas(name) && !name.endsWith(".rar")) {
                requireRelease(name, content, findings);
            } else if (!name.endsWith(".rar")) {
                applications.add(ApplicationScanner.scan(name, content));
            }
        }
        ApplicationRules rules = new ApplicationRules(false, plan.artemis().adapters());
        applications.forEach(each -> rules.check(each, findings));
        return applications;
    }

    private void planProperties(UnaryOperator<String> current, List<Application> applications, Findings findings) throws IOException {
        boolean hasBroker = isRunning("milena.ear");
        addedProperties.putAll(options.missingProperties(current, hasBroker, findings));
        SystemProperties properties = new SystemProperties(options, current, hasBroker, findings);
        if (plan.hasDefaultNodeIdentifier()) {
            boolean usesMilena = SwitchRules.usesMilena(applications) || runtimeNames().anyMatch(ApplicationRules::isMilenas);
            properties.nameServer(environment.path("node-name").asText(), usesMilena);
        }
        Artemis artemis = plan.artemis();
        try (ArchiveChecks adapter = new ArchiveChecks(options.rar, Path.of(environment.path("home-dir").asText(), API_MODULES))) {
            if (!artemis.removals().isEmpty()) {
                properties.replaceOldProvider(artemis.addressSettings());
                List<Destination> destinations = Stream.concat(artemis.destinations().stream(), options.destinations().stream()).toList();
                new SwitchRules(false, adapter, properties, findings).check(applications, destinations, plan.otherNames(), artemis.removedNames());
            }
            if (movesMessages()) {
                move.plan(applications, artemis, properties.value(AddressSettings.PROPERTY), adapter, findings);
            }
            if (!artemis.removals().isEmpty() || !hasAdapter()) {
                properties.requireBroker(adapter, !artemis.removals().isEmpty() && applications.stream().anyMatch(Application::isAffected));
            }
        }
        addedProperties.putAll(properties.missing());
        addedProperties.forEach((name, value) -> operations.add("/system-property=" + name + ":add(value=" + JBossCli.quote(value) + ")"));
    }

    @Override
    public Path configurationFile() {
        return Path.of(environment.path("config-file").asText());
    }

    @Override
    public void apply() throws IOException {
        ServerLog log = ServerLog.fromNow(Path.of(environment.path("log-dir").asText(), "server.log"));
        Set<String> expected = running();
        expected.add(WildFlyPlan.RAR);
        List<String> script = new ArrayList<>(List.of("reload --admin-only"));
        if (!operations.isEmpty()) {
            script.add("batch");
            script.addAll(operations);
            script.add("run-batch");
        }
        try {
            if (!isMilenas()) {
                WildFlyModule.install(Path.of(environment.path("home-dir").asText()));
            }
            cli.run(script);
            linkAdapter();
            cli.run(List.of("reload --start-mode=suspend"));
            String missing = notRunning(expected);
            if (!missing.isEmpty()) {
                throw new SwitchException(missing + " did not start.");
            }
            if (movesMessages()) {
                move.export();
            } else {
                cli.run(List.of(":resume"));
            }
        } catch (SwitchException e) {
            throw new SwitchException(e.getMessage() + log.errors());
        }
    }

    /** The old configuration is not restored after a failure, because both providers would then have the same messages. */
    @Override
    public void finishMove(PrintWriter out) throws IOException {
        if (!movesMessages()) {
            return;
        }
        ServerLog log = ServerLog.fromNow(Path.of(environment.path("log-dir").asText(), "server.log"));
        try {
            if (hasInterruptedMove) {
                continueApply();
            }
            move.send(out);
            cli.run(List.of(":resume"));
        } catch (SwitchException e) {
            throw new SwitchException(e.getMessage() + log.errors() + "\nThe switch is unfinished, and the server may be suspended. Correct the cause"
                    + " and repeat the command, which continues where it stopped. To go back instead, stop the server and restore the backup of its"
                    + " configuration. Artemis' journal is unchanged.");
        }
        move.deleteFiles();
    }

    private void continueApply() throws IOException {
        if (isAdminOnly) {
            linkAdapter();
            cli.run(List.of("reload --start-mode=suspend"));
        }
        move.export();
    }

    /** A reload would keep the system properties that the configuration no longer has, and the next run would take them for the server's own. */
    @Override
    public String restore(Path backup) throws IOException {
        List<String> script = new ArrayList<>(List.of("reload --admin-only"));
        addedProperties.keySet().forEach(name -> script.addAll(List.of("if (outcome == success) of /system-property=" + name + ":read-resource",
                "/system-property=" + name + ":remove", "end-if")));
        boolean responds = true;
        try {
            cli.run(script);
        } catch (SwitchException e) {
            responds = false;
        }
        Files.write(configurationFile(), Files.readAllBytes(backup));
        move.deleteFiles();
        if (createdLink != null) {
            Files.deleteIfExists(createdLink);
        }
        if (!responds) {
            return cli.tool().serverExited().getAsBoolean() ? "Start the server again." : "Restart the server, which does not respond.";
        }
        cli.run(List.of("reload --start-mode=normal --use-current-server-config=false"));
        String missing = notRunning(running());
        return missing.isEmpty() ? "The server runs with all its applications." : missing + " did not survive a reload. Restart the server.";
    }

    private String notRunning(Set<String> runtimeNames) throws IOException {
        Set<String> missing = new TreeSet<>(runtimeNames);
        missing.removeAll(running(JBossCli.byName(cli.read(List.of(READ_DEPLOYMENTS)).get(0))));
        return String.join(", ", missing);
    }

    /** A suspended server has no senders, so no message can arrive between the count and the reload. */
    @Override
    public void stopSenders() throws IOException {
        boolean drained = false;
        try {
            cli.run(List.of(":suspend(suspend-timeout=60)"));
            Findings latest = new Findings(options.abandonMessages);
            List<Journal> journals = plan.artemis().removals().isEmpty() ? List.of() : readBacklog(latest);
            if (latest.isRefused()) {
                throw new SwitchException(latest.refusals() + " The configuration was not changed.");
            }
            if (movesMessages()) {
                move.begin(journals);
            } else {
                move.deleteFiles();
            }
            drained = true;
        } finally {
            if (!drained) {
                cli.run(List.of(":resume"));
            }
        }
    }

    /** The launcher renews this link at each start, so an upgrade replaces the adapter. */
    private void linkAdapter() throws IOException {
        if (!hasAdapter() && isMilenas()) {
            Path link = Path.of(environment.path("base-dir").asText(), "deployments", WildFlyPlan.RAR);
            Files.deleteIfExists(Path.of(link + ".undeployed"));
            if (!Files.exists(link)) {
                Files.deleteIfExists(link);
                createdLink = Files.createSymbolicLink(link, options.rar.toAbsolutePath());
            }
        }
    }

    /** WildFly makes every component depend on the default factory, unless its deployment excludes the messaging subsystem. */
    private void requireRelease(String name, Path content, Findings findings) throws IOException {
        String descriptor = (name.endsWith(".war") ? "WEB-INF" : "META-INF") + "/jboss-deployment-structure.xml";
        if (!text(content, descriptor).contains("messaging-activemq")) {
            findings.refuse(name + " is of an earlier release, and would stop whenever the provider does. Upgrade it first.");
        }
        boolean isBrokerOf04 = name.endsWith(".ear") && text(content, JarFile.MANIFEST_NAME).contains("Implementation-Version: 0.4.");
        if (isBrokerOf04 && !plan.artemis().addressSettings().isEmpty()) {
            findings.refuse(name + " is of release 0.4, which cannot apply Artemis' address settings. Upgrade it first.");
        }
    }

    /** A file of a deployment; empty if it has none. */
    private static String text(Path content, String name) throws IOException {
        try (FileSystem archive = Files.isDirectory(content) ? null : FileSystems.newFileSystem(content)) {
            Path file = archive == null ? content.resolve(name) : archive.getPath(name);
            return Files.exists(file) ? new String(Files.readAllBytes(file), UTF_8) : "";
        }
    }

    private Path content(JsonNode content, Map<String, JsonNode> paths) {
        if (content.has("hash")) {
            String hash = HexFormat.of().formatHex(Base64.getDecoder().decode(content.at("/hash/BYTES_VALUE").asText()));
            return Path.of(environment.path("content-dir").asText(), hash.substring(0, 2), hash.substring(2), "content");
        }
        Path path = Path.of(content.path("path").asText());
        JsonNode parent = paths.get(content.path("relative-to").asText(""));
        return parent == null ? path : content(parent, paths).resolve(path);
    }

    private boolean hasAdapter() {
        return runtimeNames().anyMatch(WildFlyPlan.RAR::equals);
    }

    private Stream<String> runtimeNames() {
        return deployments.values().stream().map(each -> each.path("runtime-name").asText());
    }

    private boolean isRunning(String runtimeName) {
        return running().contains(runtimeName);
    }

    /** The deployments that were running at the inspection. */
    private Set<String> running() {
        return running(deployments);
    }

    private static Set<String> running(Map<String, JsonNode> all) {
        return all.values().stream().filter(each -> each.path("status").asText().equals("OK")).map(each -> each.path("runtime-name").asText())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private boolean isMilenas() {
        return options.wildFly == null;
    }
}
