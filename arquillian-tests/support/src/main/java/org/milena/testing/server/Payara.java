package org.milena.testing.server;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.milena.testing.Ports;

/**
 * A Payara domain, copied from the distribution's {@code domain1}, which saves the key generation of {@code create-domain}. It listens on one
 * address and does not phone home. The JVM runs with the command line that {@code asadmin start-domain} would use, but as a child of the test.
 * Archives are deployed through the admin port, which saves a JVM for each command.
 */
public final class Payara extends AppServer {
    /** IIOP (three), Hazelcast (two), the OSGi shell, JMS, HTTPS and JMX. */
    private static final List<Integer> OTHER_STOCK_PORTS = List.of(3700, 3820, 3920, 4900, 5900, 6666, 7676, 8181, 8686);
    private static final Pattern SUCCESS = Pattern.compile("\"exit_code\" *: *\"(SUCCESS|WARNING)\"");
    private static final Pattern PROBLEM = Pattern.compile("\\[(WARN|WARNING|SEVERE)]|^\\s+at |Exception");
    /** CDI's warning about every EAR that has EJBs, and expired certificates in the distribution's trust store. */
    private static final Pattern STOCK_WARNING = Pattern.compile("WELD-000718|NCLS-SECURITY-05054");

    private List<String> stockCommand;

    public Payara(Path home, Path directory) throws IOException {
        super("payara", home, directory);
        FileTrees.copy(this.home.resolve("glassfish/domains/domain1"), this.directory);
        String xml = Files.readString(configurationFile()).replaceAll("\\b8080\\b", "" + httpPort).replaceAll("\\b4848\\b", "" + managementPort);
        for (int port : OTHER_STOCK_PORTS) {
            xml = xml.replaceAll("\\b" + port + "\\b", "" + Ports.reserve());
        }
        Files.writeString(configurationFile(), xml.replace("0.0.0.0", "127.0.0.1").replace(";AUTO_SERVER=TRUE", "")
                .replaceAll("<network-listener (?=port.*\"http-listener)", "$0address=\"\\${milena.test.address}\" ")
                .replaceAll("<network-listener (?=port)", "$0address=\"127.0.0.1\" "));
        // Payara would add this service with the host "localhost", which it binds to all addresses.
        editConfiguration("<transaction-service ", "<jms-service default-jms-host=\"default_JMS_host\" type=\"EMBEDDED\">"
                + "<jms-host name=\"default_JMS_host\" host=\"127.0.0.1\" port=\"" + Ports.reserve() + "\" /></jms-service>$0");
        editConfiguration("<hazelcast-runtime-configuration ", "$0interface=\"127.0.0.1\" das-public-address=\"127.0.0.1\" ");
        editConfiguration("<payara-executor-service-configuration />", "$0<phone-home-runtime-configuration enabled=\"false\" />");
        FileTrees.replaceFirst(this.directory.resolve("config/logging.properties"), "(GFFileHandler.rotationLimitInBytes)=\\d+", "$1=0");
    }

    @Override
    public void addDriver(Path jar, String name) throws IOException {
        Files.copy(jar, directory.resolve("lib").resolve(name));
    }

    @Override
    public void administer(Path script) throws IOException {
        String output = asadmin("--host", "127.0.0.1", "--port", "" + managementPort, "multimode", "--file", script.toString());
        if (output.contains(" failed")) { // multimode returns only the exit code of its last command
            throw new AssertionError(script + " failed:\n" + output);
        }
    }

    private String asadmin(String... arguments) throws IOException {
        return runTool(concat(List.of("sh", home.resolve("bin/asadmin").toString()), List.of(arguments)));
    }

    @Override
    ProcessBuilder command(List<String> tuning) throws IOException {
        if (stockCommand == null) {
            stockCommand = asadmin("start-domain", "--dry-run", "--domaindir", directory.getParent().toString(), directory.getFileName().toString())
                    .lines().dropWhile(line -> !line.startsWith("/")).takeWhile(line -> !line.isEmpty()).toList();
        }
        List<String> options = new ArrayList<>(concat(tuning, jvmOptions()));
        options.addAll(List.of("-Dmilena.test.address=" + address(), "-Dhazelcast.socket.bind.any=false"));
        options.add("-Djava.io.tmpdir=" + Files.createDirectories(directory.resolve("tmp"))); // uploads are stored there by their name
        List<String> command = new ArrayList<>(stockCommand);
        command.addAll(command.indexOf("com.sun.enterprise.glassfish.bootstrap.ASMain"), options); // the last of two heap options counts
        return new ProcessBuilder(command).directory(configurationFile().getParent().toFile());
    }

    /** Payara reports its start before it starts the applications. Of those, this waits only for Milena's broker. */
    @Override
    boolean hasStarted() throws IOException {
        boolean milena = deployments.containsKey(EAR_NAME) || Files.exists(scannedDirectory().resolve(EAR_NAME));
        return logContains("startup time") && (!milena || logContains("Milena is ready") || logContains("Milena does not start"));
    }

    /** In rare starts, Payara looks for its own security policy provider in the wrong class loader, and then skips the first application. */
    @Override
    boolean needsRestart() throws IOException {
        return logContains("NCLS-SECURITY-01144");
    }

    @Override
    void deployNow(Path archive) throws IOException {
        try {
            execute("deploy", archive.toString());
        } catch (DeploymentException e) {
            deployments.remove(archive.getFileName().toString()); // Payara has rolled it back
            throw e;
        }
    }

    @Override
    void undeployNow(String archiveName) throws IOException {
        execute("undeploy", archiveName.substring(0, archiveName.lastIndexOf('.')));
    }

    /** Runs a remote command of asadmin with one operand. */
    private void execute(String command, String operand) throws IOException {
        URI uri = URI.create("http://127.0.0.1:%d/__asadmin/%s?DEFAULT=%s".formatted(managementPort, command,
                URLEncoder.encode(operand, StandardCharsets.UTF_8)));
        try {
            String response = send(HttpRequest.newBuilder(uri).header("Accept", "application/json")).body();
            if (!SUCCESS.matcher(response).find()) {
                throw new DeploymentException(response);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("Interrupted in " + command + " " + operand);
        }
    }

    @Override
    public ProcessHandle jvm() {
        return process().toHandle();
    }

    /** An entry's level is on one line, and its message on the next. */
    @Override
    public List<String> problems(List<String> log) {
        List<String> problems = new ArrayList<>();
        for (int line = 0; line < log.size(); line++) {
            String entry = log.get(line) + (line + 1 < log.size() ? log.get(line + 1) : "");
            if (PROBLEM.matcher(log.get(line)).find() && !STOCK_WARNING.matcher(entry).find()) {
                problems.add(entry);
            }
        }
        return problems;
    }

    @Override
    public Path data() {
        return directory.resolve("milena");
    }

    @Override
    public Path logFile() {
        return directory.resolve("logs/server.log");
    }

    @Override
    Path configurationFile() {
        return directory.resolve("config/domain.xml");
    }

    @Override
    Path scannedDirectory() {
        return directory.resolve("autodeploy");
    }
}
