package org.milena.tests.recovery;

import java.util.List;

/** Kafka clients that go from site to site with the login that they got at the first one. */
interface Workload {

    /** Creates the topics, the user and its ACLs at the first site. */
    void create(Site site) throws Exception;

    /** Continues from what the site has. */
    List<Loop> start(Site site) throws Exception;

    /** @param pointMs the time of the point from which the site has started, or {@link Ledger#NO_LOSS} */
    void verify(Site site, long pointMs) throws Exception;
}
