package org.milena.connector.ra;

import java.util.List;

/** Hands records to a bean and commits their offset, one way or another. Used by one thread, for some deliveries one after the other. */
interface Delivering extends AutoCloseable {

    /**
     * @param records  of one partition; one, where the bean takes them one by one
     * @param progress to record once the bean is done
     */
    Outcome deliver(List<DeliveredRecord> records, Progress progress);

    /** Gives the bean back. */
    @Override
    void close();
}
