package org.milena.tests.shop;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;

/** Runs work in a new transaction. As usual with {@code @Transactional}, a checked exception does not roll it back. */
@ApplicationScoped
public class Transactions {

    /** What runs in the transaction. */
    public interface Work {

        void run() throws Exception;
    }

    @Transactional(Transactional.TxType.REQUIRES_NEW)
    public void run(Work work) throws Exception {
        work.run();
    }
}
