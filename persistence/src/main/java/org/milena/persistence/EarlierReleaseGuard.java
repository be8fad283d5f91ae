package org.milena.persistence;

import jakarta.persistence.EntityManager;

/**
 * Keeps releases without cluster support from starting on a cluster's database, where they would make themselves the leader of every partition.
 * These are release 0.1 and all others that keep their migration history in {@code milena_schema_history}.
 *
 * <p>Such a release reads that table before anything else, so this class adds two rows to it. The first is a migration that the release does not
 * know, which makes it run Flyway. The second is a failed migration, which makes Flyway abort the start. The operator sees the description of the
 * failed migration, {@link #MESSAGE}.
 */
final class EarlierReleaseGuard {

    static final String MESSAGE = "Several Milena servers share this database, and this release can't. Install the one that the others run, or "
        + "set milena.datasource.url to a database of its own";

    private static final String CREATE_HISTORY = """
        create table if not exists "milena_schema_history" (
            "installed_rank" integer not null primary key,
            "version" varchar(50),
            "description" varchar(200) not null,
            "type" varchar(20) not null,
            "script" varchar(1000) not null,
            "checksum" integer,
            "installed_by" varchar(100) not null,
            "installed_on" timestamp not null default now(),
            "execution_time" integer not null,
            "success" boolean not null)""";

    /** The failed row has no version: Flyway would attribute a versioned one to a later release and ignore its failure. */
    private static final String INSERT_MIGRATIONS = """
        insert into "milena_schema_history"
            ("installed_rank", "version", "description", "type", "script", "installed_by", "execution_time", "success")
        values (1000000, '1000000', 'cluster', 'SQL', 'cluster', 'milena', 0, true), (1000001, null, :message, 'SQL', 'cluster', 'milena', 0, false)
        on conflict do nothing""";

    private EarlierReleaseGuard() {
    }

    /** Adds the two rows. The effect is permanent once the transaction commits. */
    static void install(EntityManager entities) {
        entities.createNativeQuery(CREATE_HISTORY).executeUpdate();
        entities.createNativeQuery(INSERT_MIGRATIONS).setParameter("message", MESSAGE).executeUpdate();
    }
}
