package org.milena.setup.move;

import jakarta.jms.JMSException;
import jakarta.jms.JMSRuntimeException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.activemq.artemis.api.core.ActiveMQException;
import org.apache.activemq.artemis.core.server.MessageReference;
import org.apache.activemq.artemis.core.server.Queue;
import org.milena.jms.ra.move.Backlog;
import org.milena.jms.ra.move.BacklogWriter;
import org.milena.jms.ra.move.MoveTarget;

/** Writes every backlog of Artemis to a file, and finds all that cannot be moved before anything is sent. Used once. */
final class BacklogExport {

    /** Further refusals are only counted, so that memory is bounded. */
    private static final int MAX_LISTED = 100;

    /** A backlog, and the number of messages in its file. */
    record Exported(Backlog backlog, long messages) {
    }

    private final MoveDirectory directory;
    private final MovePlan plan;
    private final MoveTarget target;
    private final List<Exported> exported = new ArrayList<>();
    private final List<String> refusals = new ArrayList<>();
    private long refused;
    /** The messages found in the current queue. */
    private long found;

    BacklogExport(MoveDirectory directory, MoveTarget target) throws IOException {
        this.directory = directory;
        this.plan = directory.plan();
        this.target = target;
    }

    /** @throws MoveException with the names of what cannot be moved */
    List<Exported> run() throws IOException {
        for (MovePlan.Journal journal : plan.journals()) {
            try (JournalCopy copy = new JournalCopy(journal, directory.journalCopy())) {
                if (copy.transactionsInDoubt() > 0) {
                    refuse(journal.messages() + " has " + copy.transactionsInDoubt() + " transactions in doubt. Let Artemis recover them");
                }
                Map<String, Long> counts = new TreeMap<>();
                for (Queue queue : copy.queues()) {
                    counts.put(queue.getName().toString(), export(copy, queue));
                }
                compare(journal.counts(), counts);
            }
        }
        if (refused > 0) {
            String more = refused > refusals.size() ? "\n  and " + (refused - refusals.size()) + " more" : "";
            throw new MoveException("No message was moved, because these cannot be. Correct them, or consume or remove them on Artemis:\n  "
                    + String.join("\n  ", refusals) + more);
        }
        return exported;
    }

    /** Returns the number of the queue's messages. */
    private long export(JournalCopy copy, Queue queue) throws IOException {
        found = 0;
        copy.read(queue, reference -> found++);
        if (found == 0 && !ArtemisQueues.isSubscription(queue)) {
            return 0;
        }
        try {
            Backlog backlog = ArtemisQueues.backlog(copy.nodeId(), queue, plan.sharedSubscriptions());
            try (BacklogWriter writer = target.write(backlog, directory.path())) {
                found = 0;
                copy.read(queue, reference -> add(backlog, reference, writer));
            }
            exported.add(new Exported(backlog, found));
        } catch (JMSException | JMSRuntimeException e) {
            refuse("Artemis' queue " + queue.getName() + ": " + e.getMessage());
        }
        return found;
    }

    private void add(Backlog backlog, MessageReference reference, BacklogWriter writer) throws IOException {
        found++;
        try {
            writer.checkSize(ArtemisMessages.bodyBytes(reference));
            writer.add(ArtemisMessages.convert(reference));
        } catch (JMSException | ActiveMQException | RuntimeException e) {
            refuse(backlog + ", message " + ArtemisMessages.name(reference) + ": " + (e instanceof JMSException ? e.getMessage() : e));
        }
    }

    /** Only the sums are compared, because a message may have become a dead letter or have expired into another queue since it was counted. */
    private void compare(Map<String, Long> counted, Map<String, Long> inJournal) {
        if (!plan.mayAbandon() && sum(inJournal) < sum(counted)) {
            counted.forEach((queue, count) -> {
                long read = inJournal.getOrDefault(queue, 0L);
                if (read < count) {
                    refuse("Artemis' queue " + queue + " had " + count + " messages, but its journal has " + read + ". If they were consumed or "
                            + "have expired meanwhile, repeat the command. To move only what the journal has, add --abandon-messages");
                }
            });
        }
    }

    private static long sum(Map<String, Long> counts) {
        return counts.values().stream().mapToLong(Long::longValue).sum();
    }

    private void refuse(String refusal) {
        refused++;
        if (refusals.size() < MAX_LISTED) {
            refusals.add(refusal);
        }
    }
}
