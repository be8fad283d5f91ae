package org.milena.broker.s3;

import java.io.IOException;
import java.nio.file.Files;
import java.security.GeneralSecurityException;
import javax.net.ssl.SSLContext;
import org.apache.kafka.common.config.ConfigException;
import org.milena.broker.config.ObjectStoreKeys;
import org.milena.broker.objects.BlockingStore;
import org.milena.broker.objects.S3Settings;
import org.milena.broker.objects.S3StoreFactory;
import org.milena.common.http.ServerTrust;
import org.milena.common.text.TextFiles;

/** Creates the {@link S3Store}. */
public final class SdkStoreFactory implements S3StoreFactory {

    @Override
    public BlockingStore open(S3Settings settings) {
        return new S3Store(settings, new SdkSession(settings, settings.caFile() == null ? null : trust(settings)));
    }

    private static SSLContext trust(S3Settings settings) {
        try {
            return ServerTrust.issuedBy(TextFiles.toUtf8(Files.readAllBytes(settings.caFile())));
        } catch (IOException | GeneralSecurityException e) {
            throw new ConfigException(ObjectStoreKeys.CA_FILE, settings.caFile(), "It must be a readable file of PEM certificates (" + e + ")");
        }
    }
}
