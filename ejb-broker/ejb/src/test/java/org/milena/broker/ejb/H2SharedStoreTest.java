package org.milena.broker.ejb;

import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.metadata.SharedStoreContract;
import org.milena.persistence.Database;
import org.milena.persistence.DatabaseSettings;

/** Runs the shared store contract on an H2 file. Only one process can open the file, so all accesses share one {@link Database}. */
class H2SharedStoreTest extends SharedStoreContract {

    @TempDir
    static Path dir;
    private static Database database;
    private static DatabaseMemberStore members;

    @BeforeAll
    static void openDatabase() {
        database = Database.open(DatabaseSettings.h2File(dir.resolve("m")));
        members = new DatabaseMemberStore(database);
    }

    @AfterAll
    static void closeDatabase() {
        database.close();
    }

    @Override
    protected StoreConnection connect() {
        return new StoreConnection(new DatabaseMetadataStore(database), members);
    }
}
