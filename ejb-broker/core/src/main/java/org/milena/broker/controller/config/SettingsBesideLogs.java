package org.milena.broker.controller.config;

import static java.lang.System.Logger.Level.ERROR;
import static java.lang.System.Logger.Level.WARNING;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import org.milena.broker.config.ConfigChange;
import org.milena.broker.controller.context.AdminContext;
import org.milena.broker.log.LogDirectory;
import org.milena.broker.metadata.AclMetadata;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.metadata.MetadataKinds;
import org.milena.broker.metadata.MetadataStore.Snapshot;
import org.milena.broker.metadata.ResourceKind;
import org.milena.broker.metadata.ResourceKind.Backup;

/**
 * Keeps a copy of every kind of metadata that is declared with {@link Backup#LOG_DIRS}, such as dynamic broker configs, in each log directory,
 * together with the incarnation that wrote it. A database that is new or older than the logs is restored from this copy at startup: stale retention
 * configs, for example, would delete records. Every broker renews its copy whenever ACLs or security configs change ({@link SecurityBackup}).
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
    private final Set<LogDirectory> pending = ConcurrentHashMap.newKeySet();
    private volatile long incarnation;
    private volatile boolean member;
    private volatile long changes;
    private long lastStart;
    private long lastChanges;
    private boolean databaseIsOlder;
    private boolean securityWasOlder;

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
        context.cache().addListener((before, after) -> {
            if (AclMetadata.mayHaveChanged(before, after)) {
                save();
            }
        });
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
        Map<String, Map<String, Map<String, String>>> saved = new HashMap<>(context.logs().savedSettings());
        saved.remove(INCARNATION);
        securityWasOlder = SecurityBackup.revision(known.configs()) < SecurityBackup.revision(saved);
        if (!isNew && !databaseIsOlder && !securityWasOlder) {
            return known;
        }
        Map<String, Map<String, Map<String, String>>> restored =
                SecurityBackup.merge(isNew || databaseIsOlder ? saved : known.configs(), securityWasOlder ? saved : known.configs());
        saved.remove(AclMetadata.TYPE); // too many for a log line
        if (!isNew && databaseIsOlder) {
            LOG.log(ERROR, "The metadata database is older than the log directories: it lacks the broker''s last start or later changes. "
                    + "Topics that were deleted since then reappear without records; delete them again. The dynamic configs that were saved in the "
                    + "log directories take precedence: {0}", saved);
        } else if (isNew && !saved.isEmpty()) {
            LOG.log(WARNING, "The metadata database is empty, so the dynamic configs are restored from the log directories: {0}", saved);
        }
        if (securityWasOlder) {
            LOG.log(WARNING, "The database lacks the latest ACLs or security configs, so they are restored from the log directories. Start all "
                    + "brokers, since another may have a later copy, and then review the ACLs");
        }
        copiedKinds().forEach(kind -> replace(kind.type(), known.configs().getOrDefault(kind.type(), Map.of()),
                restored.getOrDefault(kind.type(), Map.of())));
        return context.store().load();
    }

    /** Called after {@link #load} in a cluster. If it has restored ACLs, the controller's epoch ends, so that running brokers reload them. */
    public void announceRestoredSecurity() {
        if (securityWasOlder) {
            context.store().countAbove(0, 0);
        }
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

    private static List<ResourceKind<?, ?>> copiedKinds() {
        return MetadataKinds.resources().stream().filter(kind -> kind.backup() == Backup.LOG_DIRS).toList();
    }

    /** Writes only the differences, so that a running broker never finds an unchanged entry missing. */
    private void replace(String type, Map<String, Map<String, String>> stored, Map<String, Map<String, String>> wanted) {
        Set<String> names = new TreeSet<>(stored.keySet());
        names.addAll(wanted.keySet());
        for (String name : names) {
            Map<String, String> difference = ConfigChange.difference(stored.getOrDefault(name, Map.of()), wanted.getOrDefault(name, Map.of()));
            if (!difference.isEmpty()) {
                context.store().alterConfigs(type, name, difference);
            }
        }
    }

    /**
     * Writes the image's into each directory, in its own time: the database has the truth, so nobody waits, nor fails with it. All calls that are
     * made while a directory's write is waiting share that write.
     */
    public void save() {
        for (LogDirectory directory : context.logs().directories()) {
            try {
                if (pending.add(directory)) {
                    context.disks().apply(directory).execute(() -> {
                        pending.remove(directory);
                        save(directory, copy());
                    });
                }
            } catch (RejectedExecutionException e) {
                LOG.log(WARNING, "The broker is stopping, so dynamic configs are not saved in " + directory.path());
            }
        }
    }

    private Map<String, Map<String, Map<String, String>>> copy() {
        Map<String, Map<String, Map<String, String>>> settings = new HashMap<>();
        MetadataImage image = context.image();
        copiedKinds().forEach(kind -> settings.put(kind.type(), kind.encode(image)));
        settings.put(INCARNATION, Map.of("", member
                ? Map.of(INCARNATION, String.valueOf(incarnation), MEMBER, "true", CHANGES, String.valueOf(changes))
                : Map.of(INCARNATION, String.valueOf(incarnation))));
        return settings;
    }

    private void save(LogDirectory directory, Map<String, Map<String, Map<String, String>>> settings) {
        if (directory.online()) {
            try {
                context.logs().saveSettings(directory, settings);
            } catch (RuntimeException e) {
                LOG.log(WARNING, "Dynamic configs could not be saved in " + directory.path(), e);
            }
        }
    }
}
