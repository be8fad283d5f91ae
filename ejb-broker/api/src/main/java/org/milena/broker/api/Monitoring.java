package org.milena.broker.api;

import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * How the broker is doing, for pages that are looked at all day. Every method answers at once and from memory, whatever a disk or a coordinator
 * does.
 */
public interface Monitoring {

    /**
     * Another number when something has changed that pages show: records, offsets, topics, groups, settings, traffic, connections, disks. To be asked
     * every few seconds, while somebody looks. Memory, threads and ages don't count: they change all the time.
     */
    long changes();

    Traffic traffic();

    /** The numbers of several calls may be the same for a second. */
    Totals totals();

    /** Topics with one copy only where there are brokers for more, by name. The broker's own are not among them: they get more by themselves. */
    List<String> singleCopies();

    /** Brokers that lead less than half their share of the partitions, as those that have just joined, by id. */
    List<Integer> underusedBrokers();

    /** Those requests that came during the last five minutes, the slowest first. */
    List<RequestTimes> requests();

    /** Who is connected, the oldest software first. */
    Clients clients();

    Machine machine();

    /**
     * What goes through the broker.
     *
     * @param now     the latest sample
     * @param samples of the last half hour, the oldest first, one every few seconds; fewer when the broker has not run for so long
     */
    record Traffic(Sample now, List<Sample> samples) {

        public Traffic {
            samples = List.copyOf(samples);
        }
    }

    /**
     * The few seconds that end at a moment.
     *
     * @param records   that came in per second
     * @param bytesIn   per second, as producers sent them
     * @param bytesOut  per second, as consumers got them
     * @param cpu       how many processors the server was using, this broker and all else in it; -1 when it isn't known
     * @param heapBytes in use at the end
     */
    record Sample(Instant at, double records, double bytesIn, double bytesOut, double cpu, long heapBytes) {
    }

    /**
     * What there is.
     *
     * @param topics            without the broker's own
     * @param partitions        of these topics
     * @param offlinePartitions can't be read or written now; the broker's own count, too
     * @param singleCopyTopics  lose records with one disk
     * @param brokers           in the cluster: with one there can be no second copy
     * @param bytes             stored on this broker
     */
    record Totals(int topics, int partitions, int offlinePartitions, int singleCopyTopics, int brokers, long bytes, List<Disk> disks) {

        public Totals {
            disks = List.copyOf(disks);
        }
    }

    /**
     * A log directory.
     *
     * @param partitions  how many have their log there
     * @param bytes       of these logs
     * @param totalBytes  of the file system; -1 while it isn't known
     * @param usableBytes what is free of it; -1 while it isn't known
     * @param writable    producers may write there
     * @param full        they may not, because too little is free
     * @param problem     why it is offline, or takes no records; null when all is well
     */
    record Disk(String path, int partitions, long bytes, long totalBytes, long usableBytes, boolean writable, boolean full, String problem) {
    }

    /**
     * How long clients waited for an answer, without the time that they asked to wait: a fetch that waits for records is not slow.
     *
     * @param request  in Kafka's words, e.g. {@code Produce}
     * @param medianMs a few percent off at most, as the next one
     * @param p99Ms    99 of 100 were faster
     * @param waits    for other members of the group; so it isn't slow either, and comes last
     */
    record RequestTimes(String request, long count, double medianMs, double p99Ms, double maxMs, boolean waits) {
    }

    /**
     * Who is connected.
     *
     * @param connections all there are
     * @param clients     {@value #MAX_CLIENTS} at most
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
     * @param name        as the client tells it, e.g. {@code apache-kafka-java}; else what the versions of its requests tell, "" when that is nothing
     * @param version     likewise
     * @param guessed     the client doesn't say who it is
     * @param old         no longer maintained, or too old to say who it is
     * @param requests    when the name isn't known: the versions of the requests it uses, e.g. {@code Produce 7, Fetch 4}; "" while it is silent
     * @param sources     where they come from, those with most connections first; {@value #MAX_SOURCES} at most
     * @param sourceCount how many there are
     */
    record Client(String name, String version, boolean guessed, boolean old, int connections, String requests, List<Source> sources,
                  int sourceCount) {

        public static final int MAX_SOURCES = 100;

        public Client {
            sources = List.copyOf(sources);
        }
    }

    /**
     * Connections that have all this in common.
     *
     * @param clientId as the client's configuration has it; "" when it has none
     * @param user     {@code ANONYMOUS} when nobody had to log in
     * @param listener the name of the listener they came through
     * @param mechanism the SASL mechanism; "" if they use none
     */
    record Source(String clientId, String address, String user, String listener, int connections, String mechanism) {

        /** Connections that use no SASL mechanism. */
        public Source(String clientId, String address, String user, String listener, int connections) {
            this(clientId, address, user, listener, connections, "");
        }
    }

    /**
     * The virtual machine that the broker shares with its server.
     *
     * @param version     of Milena
     * @param java        version and name of the virtual machine
     * @param system      name and version of the operating system
     * @param load        the operating system's average over a minute; negative when it has none
     * @param heapMax     -1 when there is no limit; likewise {@code directMax} and {@code fileMax}
     * @param directBytes in buffers outside of the heap
     * @param files       open files and sockets; -1 when it isn't known
     */
    record Machine(Instant startedAt, String version, String java, String system, int processors, double load, long heapBytes, long heapMax,
                   long directBytes, long directMax, int threads, int threadsPeak, long files, long fileMax) {
    }

    /** For each TLS listener of this broker, the certificate that expires first. */
    default List<Certificate> certificates() {
        return List.of();
    }

    /**
     * A certificate that a listener presents.
     *
     * @param reloadFailed the listener has a changed keystore or truststore that it cannot use
     */
    record Certificate(String listener, String subject, Instant notBefore, Instant notAfter, boolean reloadFailed) {

        private static final Duration NOTICE = Duration.ofDays(30);

        /** True in the last 30 days, but only in the last quarter of the lifetime: tools renew short-lived certificates when a third is left. */
        public boolean needsRenewal(Instant now) {
            Duration left = Duration.between(now, notAfter);
            return left.compareTo(NOTICE) < 0 && left.compareTo(Duration.between(notBefore, notAfter).dividedBy(4)) < 0;
        }
    }
}
