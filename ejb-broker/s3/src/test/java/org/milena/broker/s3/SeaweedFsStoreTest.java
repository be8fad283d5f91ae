package org.milena.broker.s3;

import java.io.IOException;
import java.nio.file.Path;
import org.milena.testing.LongRun;
import org.milena.testing.process.S3Server;

/** The S3 store on SeaweedFS. */
@LongRun
class SeaweedFsStoreTest extends S3ServerContract {

    @Override
    S3Server start(Path directory) throws IOException {
        return S3Server.seaweedFs(directory);
    }

    /** The server locks a key, and each further writer backs off for seconds longer. */
    @Override
    int contenders() {
        return 3;
    }
}
