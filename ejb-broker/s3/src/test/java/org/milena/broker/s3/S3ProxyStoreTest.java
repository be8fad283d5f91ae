package org.milena.broker.s3;

import java.io.IOException;
import java.nio.file.Path;
import org.milena.testing.SecondTier;
import org.milena.testing.process.S3Server;

/** The S3 store on S3Proxy. */
@SecondTier
class S3ProxyStoreTest extends S3ServerContract {

    @Override
    S3Server start(Path directory) throws IOException {
        return S3Server.s3Proxy(directory);
    }
}
