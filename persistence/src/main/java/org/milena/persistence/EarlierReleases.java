package org.milena.persistence;

import jakarta.persistence.EntityManager;

/**
 * Keeps releases out of a cluster's database that think they are alone in it, and would make themselves leader of every partition: the
 * first, release 0.1, and those that keep the history of migrations where it did. They read that before anything else. A migration that
 * is unknown to them makes them ask Flyway; one that failed ends their start, and its description is what the operator reads.
 */
final class EarlierReleases {

    static final String MESSAGE = "Several Milena servers share this database, and this release can't. Install the one that the others run, or "
        + "set milena.datasource.url to a database of its own";

    private static final String MAKE_HISTORY = """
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

    /** Flyway takes a version for a later one's, and passes over it if it failed. It tells only of a failure without a version. */
    private static final String ADD = """
        insert into "milena_schema_history"
            ("installed_rank", "version", "description", "type", "script", "installed_by", "execution_time", "success")
        values (1000000, '1000000', 'cluster', 'SQL', 'cluster', 'milena', 0, true), (1000001, null, :message, 'SQL', 'cluster', 'milena', 0, false)
        on conflict do nothing""";

    private EarlierReleases() {
    }

    /** For good, if the transaction commits. */
    static void refuse(EntityManager entities) {
        entities.createNativeQuery(MAKE_HISTORY).executeUpdate();
        entities.createNativeQuery(ADD).setParameter("message", MESSAGE).executeUpdate();
    }
}
