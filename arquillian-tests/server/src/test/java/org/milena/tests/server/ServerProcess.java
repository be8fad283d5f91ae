package org.milena.tests.server;

import java.io.IOException;
import java.lang.management.BufferPoolMXBean;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import javax.management.MBeanServerConnection;
import javax.management.remote.JMXConnector;
import javax.management.remote.JMXConnectorFactory;
import javax.management.remote.JMXServiceURL;
import org.milena.testing.server.AppServer;

/** The server under test as the operating system and the JDK's tools see it. */
record ServerProcess(AppServer server) {

    void collect() throws IOException {
        server.jcmd("GC.run");
    }

    void dumpHeap(Path file) throws IOException {
        server.jcmd("GC.heap_dump", "-overwrite", file.toString());
    }

    List<String> threads() throws IOException {
        return server.jcmd("Thread.print").lines().filter(line -> line.startsWith("\"")).map(line -> line.substring(1, line.indexOf('"', 1))).toList();
    }

    /** Files of a directory that the process holds open. */
    List<Path> openFiles(Path directory) throws IOException {
        List<Path> open = new ArrayList<>();
        try (Stream<Path> descriptors = Files.list(Path.of("/proc", String.valueOf(server.jvm().pid()), "fd"))) {
            descriptors.forEach(fd -> {
                try {
                    Path target = Files.readSymbolicLink(fd);
                    if (target.startsWith(directory)) {
                        open.add(target);
                    }
                } catch (IOException closedMeanwhile) {
                    // was not open any more
                }
            });
        }
        return open;
    }

    /** Bytes of direct buffers. */
    long directMemory() throws IOException {
        String said = server.jcmd("ManagementAgent.status");
        if (!said.contains("service:jmx")) {
            server.jcmd("ManagementAgent.start_local");
            said = server.jcmd("ManagementAgent.status");
        }
        String url = said.lines().filter(l -> l.contains("service:jmx")).map(l -> l.substring(l.indexOf("service:jmx")).trim()).findFirst().orElseThrow();
        try (JMXConnector connector = JMXConnectorFactory.connect(new JMXServiceURL(url))) {
            MBeanServerConnection server = connector.getMBeanServerConnection();
            return ManagementFactory.getPlatformMXBeans(server, BufferPoolMXBean.class).stream().filter(p -> p.getName().equals("direct"))
                .mapToLong(BufferPoolMXBean::getMemoryUsed).sum();
        }
    }
}
