package org.milena.broker.s3;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import org.milena.broker.config.ObjectStoreKeys;
import org.milena.broker.objects.ObjectStoreException;
import org.milena.broker.objects.S3Settings;
import org.milena.broker.objects.StoreCall;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.regions.providers.DefaultAwsRegionProviderChain;
import software.amazon.awssdk.retries.api.BackoffStrategy;
import software.amazon.awssdk.retries.api.RetryStrategy;
import software.amazon.awssdk.services.s3.LegacyMd5Plugin;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.S3Exception;
import software.amazon.awssdk.utils.SdkAutoCloseable;

/**
 * The SDK's client with its credentials. It is created by the first call, because finding a region or credentials may need the network, and again
 * by the next call if that fails. It starts no thread: the SDK's timeouts are not used, and credentials are renewed by the call that needs them.
 */
final class SdkSession {

    private static final Logger LOG = System.getLogger(SdkSession.class.getName());

    /** The remote log repeats a failed call itself. */
    private static final int MAX_ATTEMPTS = 3;

    private final S3Settings settings;
    private final SdkTransport transport;
    private volatile S3Client client;
    private volatile CredentialSource source;
    private volatile AwsCredentials lastCredentials;

    /** Requests to S3. */
    interface Requests<T> {
        T send(S3Client s3) throws IOException;
    }

    SdkSession(S3Settings settings, SSLContext tls) {
        this.settings = settings;
        this.transport = new SdkTransport(tls);
    }

    /** @throws ObjectStoreException for an exception of the SDK, which is not attached because a server may repeat credentials in its message */
    <T> T run(StoreCall call, int maxResponseBytes, Requests<T> requests) throws IOException {
        Thread thread = Thread.currentThread();
        ClassLoader previous = thread.getContextClassLoader();
        thread.setContextClassLoader(SdkSession.class.getClassLoader()); // The SDK looks for its modules there.
        transport.enter(call, maxResponseBytes);
        try {
            return requests.send(client());
        } catch (SdkException e) {
            throw new ObjectStoreException(withoutCredentials(S3Failures.describe(e, settings)));
        } finally {
            transport.leave();
            thread.setContextClassLoader(previous);
        }
    }

    private synchronized S3Client client() {
        if (client == null) {
            Region region = region();
            source = CredentialSource.of(settings);
            LOG.log(Level.INFO, "Tiered storage takes its credentials for S3 from {0}", source.name());
            client = S3Client.builder().httpClient(transport).region(region).endpointOverride(settings.endpoint())
                    .forcePathStyle(settings.pathStyle()).credentialsProvider(this::credentials)
                    // Content-MD5 is the one checksum that all compatible servers verify.
                    .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED).addPlugin(LegacyMd5Plugin.create())
                    .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
                    .overrideConfiguration(config -> config.retryStrategy(retries())).build();
        }
        return client;
    }

    /** HTTP 409 means that another request for the same key is in progress. Its outcome decides that of the next attempt. */
    private static RetryStrategy retries() {
        return AwsRetryStrategy.standardRetryStrategy().toBuilder().maxAttempts(MAX_ATTEMPTS).circuitBreakerEnabled(false)
                .backoffStrategy(BackoffStrategy.exponentialDelayHalfJitter(Duration.ofMillis(100), Duration.ofSeconds(1)))
                .retryOnException(e -> e instanceof S3Exception failure && failure.statusCode() == S3Failures.CONFLICT).build();
    }

    private Region region() {
        if (settings.region() != null) {
            return Region.of(settings.region());
        }
        try {
            return settings.endpoint() != null ? Region.US_EAST_1 : DefaultAwsRegionProviderChain.builder().build().getRegion();
        } catch (SdkClientException e) {
            throw new ObjectStoreException("The bucket's region is unknown. Set " + ObjectStoreKeys.REGION, e);
        }
    }

    private AwsCredentials credentials() {
        try {
            AwsCredentials found = source.provider().resolveCredentials();
            lastCredentials = found;
            return found;
        } catch (RuntimeException e) {
            throw new ObjectStoreException(withoutCredentials(source.describe(e)));
        }
    }

    /** Returns a server's text without the credentials that it has received. */
    String withoutCredentials(String text) {
        AwsCredentials used = lastCredentials;
        if (used == null || text == null) {
            return text;
        }
        return Stream.of(used instanceof AwsSessionCredentials session ? session.sessionToken() : null, used.secretAccessKey(), used.accessKeyId())
                .filter(secret -> secret != null && !secret.isEmpty()).reduce(text, (masked, secret) -> masked.replace(secret, "********"));
    }

    /** Does not wait for a call that is still creating the client, which has no connection yet. */
    void close() {
        transport.close();
        if (client != null) {
            client.close();
        }
        if (source != null && source.provider() instanceof SdkAutoCloseable closeable) {
            closeable.close();
        }
    }
}
