package org.milena.broker.api;

import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * Metrics and status of this broker, for dashboards. Every method returns immediately from memory, even if a disk or a coordinator does not
 * respond.
 */
public interface Monitoring {

    /**
     * Returns a change indicator: a number that changes whenever records, offsets, topics, groups, configs, traffic, connections or disks have
     * changed. A dashboard polls it every few seconds, and refreshes when it differs from the previous value. Memory use, thread counts and values
     * that merely grow with time are ignored, because they change constantly.
     */
    long changes();

    /** Returns the current throughput, CPU and heap use of this broker, and their history over the last 30 minutes. */
    Traffic traffic();

    /** Returns topic, partition and disk totals. The result may be cached for one second. */
    Totals totals();

    /**
     * Returns the sorted names of the topics that have replication factor 1 although the cluster has more than one broker. Internal topics are
     * excluded, because their replication factor is increased automatically.
     */
    List<String> singleCopies();

    /**
     * Returns the sorted ids of the live brokers that are the preferred leader of too few partitions: fewer than half the average per broker. A
     * broker that has just joined is an example.
     */
    List<Integer> underusedBrokers();

    /** Returns the latency of each request type that was received in the last five minutes, slowest first. */
    List<RequestTimes> requests();

    /** Returns the connected clients, oldest client software first. */
    Clients clients();

    /** Returns the memory, thread and file descriptor use of the JVM, and a description of its platform. */
    Machine machine();

    /**
     * The throughput of this broker.
     *
     * @param now the latest sample
     * @param samples the samples of the last 30 minutes, taken every few seconds, oldest first; fewer if the broker started more recently
     */
    record Traffic(Sample now, List<Sample> samples) {

        public Traffic {
            samples = List.copyOf(samples);
        }
    }

    /**
     * The measurements of one interval of a few seconds.
     *
     * @param at the end of the interval
     * @param records messages in per second
     * @param bytesIn bytes received from producers per second
     * @param bytesOut bytes sent to consumers per second
     * @param cpu the number of processors used by the whole application server, including the broker; -1 if unknown
     * @param heapBytes the heap in use at the end of the interval
     */
    record Sample(Instant at, double records, double bytesIn, double bytesOut, double cpu, long heapBytes) {
    }

    /**
     * Topic, partition and disk totals.
     *
     * @param topics the number of topics, excluding internal topics
     * @param partitions the number of partitions of these topics
     * @param offlinePartitions the number of partitions that cannot be read or written, including those of internal topics
     * @param singleCopyTopics the number of topics with replication factor 1, which lose records if one disk fails
     * @param brokers the number of brokers in the cluster; replication requires at least two
     * @param bytes the size of the logs on this broker
     */
    record Totals(int topics, int partitions, int offlinePartitions, int singleCopyTopics, int brokers, long bytes, List<Disk> disks) {

        public Totals {
            disks = List.copyOf(disks);
        }
    }

    /**
     * A log directory.
     *
     * @param partitions the number of partitions stored in the directory
     * @param bytes the size of their logs
     * @param totalBytes the size of the file system; -1 if unknown
     * @param usableBytes the free space of the file system; -1 if unknown
     * @param writable whether the directory accepts writes from producers
     * @param full whether writes are rejected because free space is low
     * @param problem the reason why the directory is offline or rejects writes; null if it is healthy
     * @param cordoned whether {@code cordoned.log.dirs} keeps new replicas out of the directory
     * @param futureReplicas the number of replicas that are moving into the directory; {@code partitions} and {@code bytes} exclude them
     */
    record Disk(String path, int partitions, long bytes, long totalBytes, long usableBytes, boolean writable, boolean full, String problem,
                boolean cordoned, int futureReplicas) {

        /** A directory that is not cordoned, and into which no replica is moving. */
        public Disk(String path, int partitions, long bytes, long totalBytes, long usableBytes, boolean writable, boolean full, String problem) {
            this(path, partitions, bytes, totalBytes, usableBytes, writable, full, problem, false, 0);
        }
    }

    /**
     * The latency of one request type. It excludes delays that the client requested, such as the time a fetch waits for records.
     *
     * @param request Kafka's name of the request type, such as {@code Produce}
     * @param count the number of requests measured
     * @param medianMs the median, accurate to a few percent
     * @param p99Ms the 99th percentile, accurate to a few percent
     * @param waits whether this request type waits for other members of a group. A high latency then does not indicate a slow broker, so such
     *     request types are listed last
     */
    record RequestTimes(String request, long count, double medianMs, double p99Ms, double maxMs, boolean waits) {
    }

    /**
     * The connected clients.
     *
     * @param connections the total number of connections
     * @param clients at most {@value #MAX_CLIENTS} entries
     */
    record Clients(int connections, List<Client> clients) {

        public static final int MAX_CLIENTS = 100;

        public Clients {
            clients = List.copyOf(clients);
        }
    }

    /**
     * All connections of one version of a client library.
     *
     * @param name the software name that the client reports, such as {@code apache-kafka-java}; otherwise a name inferred from its request
     *     versions, or "" if none can be inferred
     * @param version the software version, reported or inferred like the name
     * @param guessed whether the name and version are inferred, because the client did not report them
     * @param old whether the version is no longer maintained or is too old to report its name
     * @param requests if the name is unknown, the request versions in use, such as {@code Produce 7, Fetch 4}; "" until the client sends
     *     requests
     * @param sources the connections, grouped by where they come from, most connections first; at most {@value #MAX_SOURCES}
     * @param sourceCount the total number of sources, including those that the list omits
     */
    record Client(String name, String version, boolean guessed, boolean old, int connections, String requests, List<Source> sources,
                  int sourceCount) {

        public static final int MAX_SOURCES = 100;

        public Client {
            sources = List.copyOf(sources);
        }
    }

    /**
     * Connections with the same client id, address, user, listener and SASL mechanism.
     *
     * @param clientId the client's {@code client.id}; "" if it has none
     * @param user the authenticated user; {@code ANONYMOUS} if the client did not authenticate
     * @param listener the name of the listener that accepted the connections
     * @param mechanism the SASL mechanism; "" if none is used
     */
    record Source(String clientId, String address, String user, String listener, int connections, String mechanism) {

        /** Connections that use no SASL mechanism. */
        public Source(String clientId, String address, String user, String listener, int connections) {
            this(clientId, address, user, listener, connections, "");
        }
    }

    /**
     * The JVM that the broker shares with its application server.
     *
     * @param version the version of Milena
     * @param java the version and name of the JVM
     * @param system the name and version of the operating system
     * @param load the system load average of the last minute; negative if unavailable
     * @param heapBytes the heap in use
     * @param heapMax the maximum heap size; -1 if there is no limit
     * @param directBytes the memory used by direct buffers
     * @param directMax the maximum memory for direct buffers; -1 if there is no limit
     * @param files the number of open files and sockets; -1 if unknown
     * @param fileMax the maximum number of open files and sockets; -1 if there is no limit
     */
    record Machine(Instant startedAt, String version, String java, String system, int processors, double load, long heapBytes, long heapMax,
                   long directBytes, long directMax, int threads, int threadsPeak, long files, long fileMax) {
    }

    /** Returns the state of the cluster's recovery points, as this broker knows it. */
    default BackupReport backup() {
        return BackupReport.OFF;
    }

    /** Returns the certificate that expires first for each TLS listener of this broker. */
    default List<Certificate> certificates() {
        return List.of();
    }

    /**
     * A certificate that a listener presents.
     *
     * @param reloadFailed whether the listener's keystore or truststore has changed and could not be loaded
     */
    record Certificate(String listener, String subject, Instant notBefore, Instant notAfter, boolean reloadFailed) {

        private static final Duration RENEWAL_WARNING_PERIOD = Duration.ofDays(30);

        /**
         * Returns true if less than 30 days and less than a quarter of the certificate's lifetime remain. The second condition avoids false
         * alarms for short-lived certificates, which tools renew when a third of the lifetime remains.
         */
        public boolean needsRenewal(Instant now) {
            Duration left = Duration.between(now, notAfter);
            return left.compareTo(RENEWAL_WARNING_PERIOD) < 0 && left.compareTo(Duration.between(notBefore, notAfter).dividedBy(4)) < 0;
        }
    }
}
