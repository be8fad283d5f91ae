package org.milena.tests.matrix;

import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.testing.LongRun;
import org.milena.tests.matrix.app.Journal;
import org.milena.tests.matrix.app.JournalServlet;

/** The matrix on MariaDB, where a failed statement leaves its transaction intact. */
@LongRun
class FaultMatrixOnMariaDbIT extends FaultMatrix {

    /** Without a binary log, a commit whose response is lost in a restart has an unknown outcome. */
    @BeforeAll
    void start(@TempDir Path directory) throws Exception {
        deployOn(MariaDbServer.startOrSkip(directory, "--log-bin=binlog", "--server-id=1"));
    }

    @Test
    @Order(2)
    void aCaughtExceptionCommitsRowAndRecord() throws Exception {
        String prefix = Journal.CAUGHT + "-";
        journal.beginAll(prefix).get();
        assertAgreement(prefix, JournalServlet.COMMITTED);
    }
}
