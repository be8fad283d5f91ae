package org.milena.broker.access;

import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import org.milena.broker.authorizer.Service;
import org.milena.broker.authorizer.ServiceUse;

/**
 * The connectors and queries that have logins (decision 49). Each has a random id, which is part of its login names and is forgotten when the job
 * ends. The ids are rows among the cluster's secrets, which earlier releases ignore.
 *
 * <p>Thread-safe. Reads are answered from memory, and changes block on the store.
 */
public final class ServiceJobs {

    /** Stands in for the id in a login that belongs to no job. */
    static final String NO_JOB = "-";

    private static final String ROWS = "service-job/";
    private static final int ID_BYTES = 12;

    /** How far a service has moved from the logins of release 0.3, which outlive their jobs. The stage only advances. */
    public enum Stage {
        /** Unbound logins are issued. */
        UNBOUND,
        /** Logins are bound to their jobs, and unbound ones are still accepted. */
        SWITCHING,
        /** Unbound logins are refused. */
        BOUND
    }

    private final AccessStore store;
    private final Executor writer;
    /** A stage by {@link #stageRow}, or {@code id:job} by {@link #jobRow}. */
    private volatile Map<String, String> rows = Map.of();

    /** @param writer runs the changes, because a stopping service interrupts its own threads, at which H2 would close its file */
    ServiceJobs(AccessStore store, Executor writer) {
        this.writer = writer;
        this.store = store;
    }

    synchronized void reload() {
        rows = store.secrets(ROWS);
    }

    public Stage stage(Service service) {
        return Stage.valueOf(rows.getOrDefault(stageRow(service), Stage.UNBOUND.name()));
    }

    public void advance(Service service, Stage next) {
        if (stage(service).compareTo(next) < 0) {
            update(stageRow(service), stored -> stored != null && Stage.valueOf(stored).compareTo(next) > 0 ? stored : next.name());
        }
    }

    public List<String> names(Service service) {
        return rows.entrySet().stream().filter(row -> row.getKey().startsWith(stageRow(service) + "/"))
                .map(row -> row.getValue().split(":", 2)[1]).sorted().toList();
    }

    /** The job's id, which is created if the job has none. */
    String begin(ServiceUse use) {
        if (use.job() == null) {
            return NO_JOB;
        }
        String row = rows.get(jobRow(use));
        if (row == null) {
            String id = Base64.getUrlEncoder().encodeToString(Secrets.randomBytes(ID_BYTES));
            row = update(jobRow(use), stored -> stored != null ? stored : id + ":" + use.jobName());
        }
        return row.split(":", 2)[0];
    }

    /** Revokes all logins of the job. Succeeds if it has none. */
    public void end(ServiceUse use) {
        update(jobRow(use), stored -> null);
    }

    /**
     * A cheap check of whether a login is still valid.
     *
     * @param id null for an unbound login
     */
    BooleanSupplier validity(ServiceUse use, String id) {
        if (id == null) {
            return () -> stage(use.service()) != Stage.BOUND;
        }
        if (use.job() == null) {
            return () -> id.equals(NO_JOB);
        }
        String name = jobRow(use);
        String expected = id + ":" + use.jobName();
        return () -> expected.equals(rows.get(name));
    }

    private String update(String name, UnaryOperator<String> change) {
        return CompletableFuture.supplyAsync(() -> write(name, change), writer).join();
    }

    private synchronized String write(String name, UnaryOperator<String> change) {
        String value = store.updateSecret(name, change);
        Map<String, String> next = new HashMap<>(rows);
        next.compute(name, (key, old) -> value);
        rows = next;
        return value;
    }

    private static String stageRow(Service service) {
        return ROWS + service.key();
    }

    private static String jobRow(ServiceUse use) {
        return stageRow(use.service()) + "/" + Secrets.hash(use.jobName());
    }
}
