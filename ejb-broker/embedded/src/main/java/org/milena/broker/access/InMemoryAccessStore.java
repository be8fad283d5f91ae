package org.milena.broker.access;

import java.util.List;

/** A {@link MemoryAccessStore} that counts its reads, and can fail like a database. */
public final class InMemoryAccessStore extends MemoryAccessStore {

    /** The number of calls of {@link #users}. */
    int reads;
    /** While this is set, all store operations fail, except for reading the users and the tokens. */
    volatile boolean down;

    /** Returns a store with only {@link #addAdministrator this administrator}. */
    public static InMemoryAccessStore withAdministrator(String name) {
        InMemoryAccessStore store = new InMemoryAccessStore();
        store.addAdministrator(name);
        return store;
    }

    @Override
    void checkAvailable() {
        if (down) {
            throw new IllegalStateException("the database is down");
        }
    }

    @Override
    public synchronized List<StoredUser> users() {
        reads++;
        return super.users();
    }
}
