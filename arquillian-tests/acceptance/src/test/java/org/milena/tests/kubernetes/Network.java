package org.milena.tests.kubernetes;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.milena.testing.process.ExternalProcess;

/**
 * A network namespace without a route to the outside, and one for each pod on its bridge. A namespace has no name: it lasts as long as a process
 * that reads the test's pipe, so it also ends if the test is killed. A file of hosts stands in for DNS. Thread-safe.
 */
final class Network implements AutoCloseable {

    private static final String SUBNET = "10.74.0.";
    /** The address of the API server, and of whatever else runs outside the pods. */
    static final String GATEWAY = SUBNET + 1;

    /** One network namespace. */
    record Host(ExternalProcess holder, String address) {

        List<String> command(String... command) {
            return Commands.concat(List.of("nsenter", "--target", String.valueOf(holder.pid()), "--net", "--mount"), command);
        }

        Commands.Result run(String... command) {
            return Commands.run(command(command), "");
        }

        ExternalProcess start(String... command) {
            return ExternalProcess.start(command(command), Map.of());
        }
    }

    private final Path hostsFile;
    private final Host gateway;
    private final Map<String, Host> pods = new HashMap<>();
    private List<String> serviceRecords = List.of();

    Network(Path directory) throws IOException {
        hostsFile = Files.createFile(directory.resolve("hosts"));
        writeHosts();
        gateway = createHost(GATEWAY);
        // Without a MAC address of its own, the bridge would change it when a pod is added.
        gateway.run("sh", "-ec", "ip link add pods address 02:00:00:00:00:01 type bridge; ip address add $0/24 dev pods; ip link set pods up",
                GATEWAY).ok();
    }

    private Host createHost(String address) {
        ExternalProcess holder = ExternalProcess.start(List.of("unshare", "--net", "--mount", "sh", "-ec",
                "ip link set lo up; mount --bind \"$0\" /etc/hosts; echo created; exec cat", hostsFile.toString()), Map.of());
        holder.await("a network namespace", ExternalProcess.PATIENCE, lines -> lines.contains("created"));
        return new Host(holder, address);
    }

    Host gateway() {
        return gateway;
    }

    /** The namespace of the pods with this name. */
    synchronized Host pod(String name) {
        if (!pods.containsKey(name)) {
            int number = pods.size() + 2;
            Host host = createHost(SUBNET + number);
            gateway.run("sh", "-ec", "ip link add $0 type veth peer name eth0 netns $1; ip link set $0 master pods up", "pod" + number,
                    String.valueOf(host.holder.pid())).ok();
            host.run("sh", "-ec", "ip address add $0/24 dev eth0; ip link set eth0 up", host.address).ok();
            pods.put(name, host);
            writeHosts();
        }
        return pods.get(name);
    }

    /** @param records each has an address and its names */
    synchronized void resolve(List<String> records) {
        serviceRecords = records;
        writeHosts();
    }

    /** Overwrites the mounted file in place, and never shortens it, so that a reader does not find it empty. */
    private void writeHosts() {
        List<String> lines = new ArrayList<>(List.of("127.0.0.1 localhost", GATEWAY + " kubernetes.default.svc"));
        pods.forEach((name, host) -> lines.add(host.address + " " + name));
        lines.addAll(serviceRecords);
        try {
            String text = String.join("\n", lines) + "\n";
            Files.writeString(hostsFile, text + "\n".repeat(Math.max(0, (int) Files.size(hostsFile) - text.length())), StandardOpenOption.WRITE);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public synchronized void close() {
        pods.values().forEach(host -> host.holder.close());
        gateway.holder.close();
    }
}
