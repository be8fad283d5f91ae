package org.milena.connector.ra;

import jakarta.transaction.TransactionSynchronizationRegistry;
import java.lang.System.Logger.Level;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ForkJoinWorkerThread;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;
import org.milena.connector.OutboundRecord;
import org.milena.connector.RecordHeader;

/**
 * Warns of sends that have probably escaped their transaction, or are repeated in it. A correct application can do the same on purpose, so nothing
 * is refused (decision 89). Each warning is logged once for a client and a topic. Thread-safe; it runs on the sender's thread.
 */
final class SendWarnings {

    private static final System.Logger LOG = System.getLogger(SendWarnings.class.getName());

    private static final int MAX_WARNINGS = 100;
    private static final int MAX_SENDS_OF_TRANSACTION = 1_000;
    /** The JDK's default names for threads, executors and timers. A virtual thread has none. */
    private static final Pattern OWN_THREAD = Pattern.compile("|(Thread|Timer|pool-\\d+-thread)-\\d+");
    /** Ends the class name of the threads of Jakarta Concurrency, on WildFly and on Payara. */
    private static final String MANAGED_THREAD = "ManagedThread";
    /** These differ between the sends of one record. */
    private static final Set<String> TRACE_HEADERS = Set.of("traceparent", "tracestate");

    /** The fingerprints of the sends of one transaction. */
    private record Sent(Set<Long> fingerprints) {
    }

    private final Set<String> logged = ConcurrentHashMap.newKeySet();

    /** Whether the calling thread belongs to a parallel stream, an executor or the application. No transaction passes to these. */
    static boolean isOnWorkerThread() {
        Thread thread = Thread.currentThread();
        return thread instanceof ForkJoinWorkerThread || thread.getClass().getName().endsWith(MANAGED_THREAD)
                || OWN_THREAD.matcher(thread.getName()).matches();
    }

    /**
     * Reports a transactional sender or factory that is used without a transaction, on a {@linkplain #isOnWorkerThread worker thread}.
     *
     * @param subject begins the message
     * @param optOut  how to say that no transaction is wanted
     */
    void escaped(String subject, String optOut) {
        if (isFirst(subject)) {
            LOG.log(Level.WARNING, subject + " runs without a transaction on the thread \"" + Thread.currentThread().getName() + "\". If a"
                    + " transaction has started this work and rolls back, the records remain. Send on the transaction's own thread, not from a"
                    + " parallel stream or an executor. If this is intended, use " + optOut + ". This is logged once",
                    new Throwable("The place of the send"));
        }
    }

    /** Notes a send of serialized records in the caller's transaction. Only its first record is compared with earlier sends. */
    void sendsInTransaction(TransactionSynchronizationRegistry transaction, List<OutboundRecord> records) {
        Sent sent = (Sent) transaction.getResource(this);
        if (sent == null) {
            sent = new Sent(new HashSet<>());
            transaction.putResource(this, sent);
        }
        OutboundRecord first = records.get(0);
        boolean repeated = sent.fingerprints().size() < MAX_SENDS_OF_TRANSACTION && !sent.fingerprints().add(fingerprint(first));
        if (repeated && isFirst(first.topic())) {
            LOG.log(Level.WARNING, "The same record is sent twice to topic " + first.topic() + " in one transaction, and a commit publishes both."
                    + " If a retry such as @Retry repeats the send, retry outside the transaction, or send after the retried call."
                    + " This is logged once", new Throwable("The place of the send"));
        }
    }

    private static long fingerprint(OutboundRecord record) {
        CRC32C value = new CRC32C();
        if (record.value() != null) {
            value.update(record.value());
        }
        int rest = Objects.hash(record.topic(), Arrays.hashCode(record.key()), record.partition(), record.deliveryTime(), record.delay());
        for (RecordHeader header : record.headers()) {
            if (!TRACE_HEADERS.contains(header.key())) {
                rest = 31 * rest + Objects.hash(header.key(), Arrays.hashCode(header.value()));
            }
        }
        return (value.getValue() << Integer.SIZE) | Integer.toUnsignedLong(rest);
    }

    private boolean isFirst(String warning) {
        return logged.size() < MAX_WARNINGS && logged.add(warning);
    }
}
