package org.milena.tests.zones;

import static org.milena.tests.acceptance.cluster.Installation.run;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.milena.testing.Wait;
import org.milena.testing.process.ExternalProcess;
import org.milena.tests.acceptance.cluster.Cluster;

/**
 * A network namespace on a bridge that it shares with the other machines and the test. All hardware addresses are fixed, so a machine that is off
 * or cut off is silent, as it is behind a router: no failed ARP request reveals it.
 *
 * <p>A process that only sleeps holds the namespace, and a file has its id, so a later run finds the machine again.
 */
record Machine(int number, Path directory) {

    static final String SUBNET = "10.97.0.";
    static final int COUNT = 3;

    private static final String BRIDGE = "milena-zones";
    private static final int TEST_HOST = 254;

    static void createBridge() {
        if (!hasLink(BRIDGE)) {
            run("ip", "link", "add", BRIDGE, "address", hardwareAddress(TEST_HOST), "type", "bridge");
            run("sh", "-ec", addressing(BRIDGE, TEST_HOST));
        }
    }

    static void removeBridge() {
        removeLink(BRIDGE);
    }

    String address() {
        return SUBNET + number;
    }

    boolean isOn() {
        return holder().isPresent();
    }

    void powerOn() throws IOException {
        removeLink(link());
        run("sh", "-c", "setsid -f unshare --net bash -c 'echo $$ > \"$0\"; exec -a \"$0\" sleep infinity' \"$0\" > /dev/null 2>&1", pidFile());
        long holder = Wait.forValue("the namespace", this::holder, Optional::isPresent).orElseThrow();
        run("ip", "link", "add", link(), "up", "type", "veth", "peer", "name", "eth0", "address", hardwareAddress(number), "netns", holder);
        shell("root", Map.of(), "ip link set lo up\n" + addressing("eth0", number));
        reconnect();
    }

    /** Drops all packets from and to this machine. Its own link stays up. */
    void cutOff() {
        run("ip", "link", "set", link(), "nomaster");
    }

    void reconnect() {
        run("ip", "link", "set", link(), "master", BRIDGE);
    }

    /** Kills all its processes and discards their sockets, without a packet to any peer. Unlike a power failure, it loses no written page. */
    void powerOff() {
        removeLink(link());
        holder().flatMap(Machine::namespaceOf).ifPresent(namespace -> Wait.until("the end of machine " + number, () -> {
            List<ProcessHandle> processes = ProcessHandle.allProcesses()
                    .filter(process -> namespaceOf(process.pid()).equals(Optional.of(namespace))).toList();
            processes.forEach(ProcessHandle::destroyForcibly);
            return processes.isEmpty();
        }));
    }

    /** Runs a script, which must succeed, with none of the test's environment. */
    List<String> shell(String user, Map<String, String> variables, String script) {
        try (ExternalProcess process = start(user, variables, script)) {
            return process.awaitSuccess(Cluster.TIMEOUT);
        }
    }

    ExternalProcess start(String user, Map<String, String> variables, String script) {
        List<String> command = new ArrayList<>(List.of("nsenter", "--net", "--target", holder().orElseThrow().toString(),
                "setpriv", "--reuid", user, "--regid", run("id", "-g", user).get(0), "--clear-groups",
                "env", "-i", "-C", "/", "PATH=/usr/sbin:/usr/bin:/sbin:/bin"));
        variables.forEach((name, value) -> command.add(name + "=" + value));
        command.addAll(List.of("sh", "-ec", script));
        return ExternalProcess.start(command, Map.of());
    }

    /** A process with a reused id has another name. */
    private Optional<Long> holder() {
        try {
            String pid = Files.readString(pidFile()).strip();
            boolean isHolder = !pid.isEmpty() && Files.readString(Path.of("/proc", pid, "cmdline")).startsWith(pidFile() + "\0");
            return isHolder ? Optional.of(Long.valueOf(pid)) : Optional.empty();
        } catch (IOException notRunning) {
            return Optional.empty();
        }
    }

    private static Optional<Path> namespaceOf(long pid) {
        try {
            return Optional.of(Files.readSymbolicLink(Path.of("/proc", String.valueOf(pid), "ns/net")));
        } catch (IOException ended) {
            return Optional.empty();
        }
    }

    private Path pidFile() {
        return directory.resolve("machine.pid");
    }

    private String link() {
        return "milena-zone" + number;
    }

    private static String addressing(String device, int host) {
        List<String> commands = new ArrayList<>(List.of("ip address add " + SUBNET + host + "/24 dev " + device, "ip link set " + device + " up"));
        for (int other : List.of(1, 2, 3, TEST_HOST)) {
            commands.add("ip neighbour replace " + SUBNET + other + " lladdr " + hardwareAddress(other) + " nud permanent dev " + device);
        }
        return String.join("\n", commands);
    }

    private static String hardwareAddress(int host) {
        return "02:00:00:00:61:%02x".formatted(host);
    }

    private static boolean hasLink(String name) {
        return run("ip", "-brief", "link").stream().anyMatch(line -> line.split("[@ ]")[0].equals(name));
    }

    private static void removeLink(String name) {
        if (hasLink(name)) {
            run("ip", "link", "delete", name);
        }
    }
}
