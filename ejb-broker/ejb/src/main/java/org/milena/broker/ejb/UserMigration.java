package org.milena.broker.ejb;

import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import org.milena.persistence.AccessDataCopier;
import org.milena.persistence.Database;
import org.milena.persistence.DatabaseException;
import org.milena.persistence.DatabaseSettings;

/** Copies the console users, tokens and audit trail out of the H2 file when the broker first starts with a different metadata database. */
final class UserMigration {

    private static final System.Logger LOG = System.getLogger(UserMigration.class.getName());

    private UserMigration() {
    }

    /**
     * Copies the data, unless the H2 file does not exist or the target already has users. A database error during the copy is only logged.
     *
     * @param source the settings of the broker's own H2 database
     * @param file the file of that database, including its extension
     * @param target the metadata database that the broker is configured to use
     */
    static void copyIfNeeded(DatabaseSettings source, Path file, Database target) {
        if (!Files.exists(file) || !AccessDataCopier.isNeeded(target)) {
            return;
        }
        try (Database database = Database.open(source)) {
            int users = AccessDataCopier.copy(database, target);
            LOG.log(Level.INFO, "Copied {0} console users, their tokens and the audit log from {1} to {2}", users, file, target);
        } catch (DatabaseException e) {
            LOG.log(Level.WARNING, "The console users cannot be copied from {0}, so a new administrator is created: {1}", file, e.getMessage());
        }
    }
}
