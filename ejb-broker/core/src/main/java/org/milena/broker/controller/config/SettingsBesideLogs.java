package org.milena.broker.controller.config;

import static java.lang.System.Logger.Level.ERROR;
import static java.lang.System.Logger.Level.WARNING;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.RejectedExecutionException;
import org.milena.broker.controller.context.AdminContext;
import org.milena.broker.log.LogDirectory;
import org.milena.broker.metadata.MetadataStore.Snapshot;

/**
 * The dynamic settings of brokers and groups, kept in the log directories as well, and by which start. A database that is new, or older than the
 * logs,
 * takes them from there: its own would delete what they were keeping.
 */
public final class SettingsBesideLogs {

    private static final System.Logger LOG = System.getLogger(SettingsBesideLogs.class.getName());
    private static final Snapshot NOTHING = new Snapshot(List.of(), Map.of(), Set.of());
    private static final String INCARNATION = "incarnation";
    /** Beside the incarnation, where the start was that of a cluster's member. */
    private static final String MEMBER = "member";
    /** Beside them, from a stop on: how many changes of the cluster's metadata the broker had seen. */
    private static final String CHANGES = "changes";
    /** Other brokers may have seen a few more changes and starts than this one. */
    private static final int UNSEEN = 1_000;

    private final AdminContext context;
    private volatile long incarnation;
    private volatile boolean member;
    private volatile long changes;
    private long lastStart;
    private long lastChanges;
    private boolean databaseIsOlder;

    public SettingsBesideLogs(AdminContext context) {
        this.context = context;
    }

    /** The database has not seen the last start: it was restored from a backup, or another one was in use meanwhile. */
    public boolean databaseIsOlder() {
        return databaseIsOlder;
    }

    /**
     * Registers this start, once the database has all that is newer in the log directories: a start that is cut short before finds it older again.
     *
     * @param asMember of a cluster
     * @return the incarnation
     */
    public long begun(boolean asMember) {
        member = asMember;
        long above = lastStart + (asMember && databaseIsOlder ? UNSEEN : 0);
        incarnation = context.store().newIncarnation(context.config().get().nodeId(), above);
        save();
        return incarnation;
    }

    /** All that the database knows; one that is new or older is given these settings first. Blocks, at start. */
    public Snapshot load() {
        lastStart = Long.parseLong(ofLastStart().getOrDefault(INCARNATION, "0"));
        lastChanges = Long.parseLong(ofLastStart().getOrDefault(CHANGES, "0"));
        changes = lastChanges;
        databaseIsOlder = context.store().lastIncarnation() < lastStart
                || lastChanges > 0 && context.store().changesSince(lastChanges).changes() < lastChanges;
        Snapshot known = context.store().load();
        boolean isNew = known.equals(NOTHING);
        if (!isNew && !databaseIsOlder) {
            return known;
        }
        Map<String, Map<String, Map<String, String>>> saved = new HashMap<>(context.logs().savedSettings());
        saved.remove(INCARNATION);
        if (!isNew) {
            LOG.log(ERROR, "The database is older than the log directories: it has not seen their last start, or what followed. Settings "
                    + "that were saved in the log directories count, and topics that were deleted meanwhile are back without records: {0}", saved);
            remove(known.configs());
        } else if (!saved.isEmpty()) {
            LOG.log(WARNING, "The database knows nothing yet: it takes the dynamic settings that were saved in the log directories: {0}", saved);
        }
        saved.forEach((type, byName) -> byName.forEach((name, settings) -> context.store().alterConfigs(type, name, settings)));
        return context.store().load();
    }

    /** A member of a cluster stops; the next start knows by this number whether the database is older. */
    public void stopped(long changesSeen) {
        changes = changesSeen;
        save();
    }

    /** Above all changes that members may have seen of a database that is older now. */
    public long changesForgotten() {
        return lastChanges + UNSEEN;
    }

    private Map<String, String> ofLastStart() {
        return context.logs().savedSettings().getOrDefault(INCARNATION, Map.of()).getOrDefault("", Map.of());
    }

    /** Whether the logs are those of a broker that had others beside it when it started last. Ask before this start has {@linkplain #begun begun}. */
    public boolean isOfMember() {
        return ofLastStart().containsKey(MEMBER);
    }

    /** Those of topics are beside each topic's logs, and not here. */
    private void remove(Map<String, Map<String, Map<String, String>>> configs) {
        for (String type : List.of("broker", "group")) {
            configs.getOrDefault(type, Map.of()).forEach((name, settings) -> {
                Map<String, String> none = new HashMap<>();
                settings.keySet().forEach(key -> none.put(key, null));
                context.store().alterConfigs(type, name, none);
            });
        }
    }

    /** Writes the image's into each directory, in its own time: the database has the truth, so nobody waits, nor fails with it. */
    void save() {
        var settings = Map.of("broker", context.image().brokerConfigs(), "group", context.image().groupConfigs(),
                INCARNATION, Map.of("", member
                        ? Map.of(INCARNATION, String.valueOf(incarnation), MEMBER, "true", CHANGES, String.valueOf(changes))
                        : Map.of(INCARNATION, String.valueOf(incarnation))));
        for (LogDirectory directory : context.logs().directories()) {
            try {
                context.disks().apply(directory).execute(() -> save(directory, settings));
            } catch (RejectedExecutionException e) {
                LOG.log(WARNING, "The broker is stopping: dynamic settings are not saved in " + directory.path());
            }
        }
    }

    private void save(LogDirectory directory, Map<String, Map<String, Map<String, String>>> settings) {
        if (directory.online()) {
            try {
                context.logs().saveSettings(directory, settings);
            } catch (RuntimeException e) {
                LOG.log(WARNING, "Dynamic settings could not be saved in " + directory.path(), e);
            }
        }
    }
}
