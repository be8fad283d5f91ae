package org.milena.broker.access;

import java.util.List;

/** A test variant of {@link MemoryAccessStore}, the store of users, tokens and the audit log. It counts reads and can simulate a database outage. */
public final class FaultyAccessStore extends MemoryAccessStore {

    /** The number of calls of {@link #users}. */
    int reads;
    /** While this is set, all store operations fail, except for reading the users and the tokens. */
    volatile boolean down;

    /**
     * Returns a store whose only user is an administrator who cannot log in. A broker starts faster with it, because the broker need not generate its
     * first administrator.
     */
    public static FaultyAccessStore withAdministrator(String name) {
        FaultyAccessStore store = new FaultyAccessStore();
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
