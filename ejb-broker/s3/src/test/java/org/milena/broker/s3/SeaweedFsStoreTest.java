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
}
