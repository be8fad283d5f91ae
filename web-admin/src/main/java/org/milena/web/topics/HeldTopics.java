package org.milena.web.topics;

import jakarta.ejb.EJB;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import java.time.Instant;
import java.util.List;
import org.milena.broker.api.operation.RecordOperations;
import org.milena.broker.api.operation.TopicOperations;
import org.milena.web.backup.BackupPage;
import org.milena.web.login.CurrentUser;
import org.milena.web.topics.BulkJob.Action;

/** Previews and releases the topics whose retention and compaction a restore has held. */
@RequestScoped
public class HeldTopics {

    @EJB
    private TopicOperations topics;

    @EJB
    private RecordOperations records;

    @Inject
    private BackupPage backup;

    @Inject
    private CurrentUser me;

    /** What the release of each held topic that the user sees would delete. Changes nothing. */
    public BulkJob plan() {
        return plan(backup.getReport().heldTopics());
    }

    /** A topic that is not held, or that the user may not change, is skipped. */
    public BulkJob release(List<String> names) {
        return actions().run(plan(names));
    }

    private BulkJob plan(List<String> names) {
        return actions().plan(BulkJob.selected(Action.RELEASE, names));
    }

    private BulkActions actions() {
        return new BulkActions(topics, records, me.caller(), Instant.now());
    }
}
