package org.milena.broker.s3;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.milena.broker.s3.ObjectStoreContract.SMALL;
import static org.milena.broker.s3.ScriptedS3.error;
import static org.milena.broker.s3.ScriptedS3.ok;
import static org.milena.broker.s3.ScriptedS3.reply;
import static org.milena.broker.s3.Stores.failure;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import java.io.IOException;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.apache.kafka.common.config.ConfigException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.milena.broker.config.ObjectStoreKeys;
import org.milena.broker.objects.ObjectMissingException;
import org.milena.broker.objects.ObjectStore;
import org.milena.broker.objects.ObjectTooShortException;
import org.milena.broker.objects.PooledObjectStore;
import org.milena.broker.objects.S3Settings;
import org.milena.broker.platform.Resources;
import org.milena.testing.CertificateAuthority;
import org.milena.testing.Ports;
import org.milena.testing.Wait;
import software.amazon.awssdk.core.exception.SdkClientException;

/** The requests of the S3 store, and what it makes of a server that refuses, misbehaves or hangs. No real time limit applies. */
class S3FaultsTest {

    private final Resources resources = new Resources();
    private final ManualTimer timer = new ManualTimer();
    private ScriptedS3 server;

    @TempDir
    private Path directory;

    @AfterEach
    void close() {
        resources.close();
    }

    private ObjectStore storeOn(HttpHandler... script) throws IOException {
        server = resources.add(new ScriptedS3(null, script));
        return open();
    }

    private ObjectStore open(String... changes) {
        return resources.add(new PooledObjectStore(new SdkStoreFactory().open(settings(changes)), 1, 1, name -> Thread::new, timer));
    }

    private S3Settings settings(String... changes) {
        return ObjectStoreKeys.s3(Stores.config(server.configs(), changes));
    }

    @Test
    void anUploadIsConditionalAndHasAChecksumAndTheConfiguredOptions() throws IOException {
        storeOn(ok(""));
        assertThat(open(ObjectStoreKeys.SESSION_TOKEN, "token", ObjectStoreKeys.KMS_KEY_ID, "alias/logs").create("a/b", SMALL).join()).isTrue();
        ScriptedS3.Request request = server.requests.get(0);
        assertThat(request.uri()).isEqualTo("/bucket/prefix/a/b");
        assertThat(List.of("If-None-Match", "Content-MD5", "x-amz-security-token", "x-amz-server-side-encryption",
                "x-amz-server-side-encryption-aws-kms-key-id")).map(request.headers()::getFirst)
                .containsExactly("*", "Uonfc331cyb83SJZevsfrA==", "token", "aws:kms", "alias/logs");
        assertThat(request.headers().getFirst("Authorization")).contains(ScriptedS3.KEY_ID, "/eu-north-1/s3/");
    }

    @Test
    void aConflictIsRetriedAndAFailureOnlyTwice() throws IOException {
        ObjectStore store = storeOn(error(409, "ConditionalRequestConflict", ""), error(412, "PreconditionFailed", ""),
                error(500, "InternalError", ""));
        assertThat(store.create("a/b", SMALL).join()).isFalse();
        assertThat(failure(store.read("a/b"))).hasMessageContaining("HTTP 500 InternalError");
        assertThat(server.requests).hasSize(2 + 3);
    }

    @Test
    void aLastingConflictDoesNotMeanThatTheKeyIsTaken() throws IOException {
        ObjectStore store = storeOn(error(409, "ConditionalRequestConflict", ""));
        assertThat(failure(store.create("a/b", SMALL))).hasMessageContaining("HTTP 409 ConditionalRequestConflict");
    }

    @ParameterizedTest
    @CsvSource({"404, NoSuchKey, true", "404, NoSuchBucket, false", "403, AccessDenied, false", "403, NoSuchKey, false", "416, InvalidRange, false"})
    void onlyOneResponseMeansThatAnObjectIsMissing(int status, String code, boolean isMissing) throws IOException {
        assertThat(failure(storeOn(error(status, code, "")).read("a/b", 8, 1)) instanceof ObjectMissingException).isEqualTo(isMissing);
    }

    @Test
    void aConnectionIsReusedUntilTheServerClosesIt() throws IOException {
        ObjectStore store = storeOn(ok(""), ok("x"), HttpExchange::close, ok("y"), HttpExchange::close, ok(""));
        store.create("a/b", Stores.segment(1 << 20)).join();
        assertThat(store.read("a/b").join()).containsExactly('x');
        assertThat(store.read("a/b").join()).containsExactly('y');
        assertThat(store.create("a/c", SMALL).join()).isTrue();
        assertThat(server.requests.subList(0, 3)).map(ScriptedS3.Request::clientPort).containsOnly(server.requests.get(0).clientPort());
    }

    @ParameterizedTest
    @CsvSource({"206, bytes 2-4/9, ab", "206, bytes 2-4/9, abcd", "206, bytes 0-2/9, abc", "200, , abc", "200, , abcdefghi"})
    void anotherRangeThanTheRequestedOneFails(int status, String range, String body) throws IOException {
        ObjectStore store = storeOn(range == null ? ok(body) : reply(status, body, "Content-Range", range));
        assertThat(failure(store.read("a/b", 2, 3))).hasMessageContaining("exactly the bytes 2-4").isNotInstanceOf(ObjectTooShortException.class);
    }

    @Test
    void anObjectThatEndsBeforeTheRangeIsTooShort() throws IOException {
        ObjectStore store = storeOn(reply(206, "ab", "Content-Range", "bytes 2-3/4"), error(416, "InvalidRange", ""));
        assertThat(failure(store.read("a/b", 2, 3))).isInstanceOf(ObjectTooShortException.class);
        assertThat(failure(store.read("a/b", 8, 3))).isInstanceOf(ObjectTooShortException.class).hasMessageContaining("Cannot read a/b");
    }

    @ParameterizedTest
    @ValueSource(ints = {200, 404})
    void aWebPageIsNeitherAnObjectNorTheLackOfOne(int status) throws IOException {
        ObjectStore store = storeOn(reply(status, "<html><body>Welcome</body></html>"));
        assertThat(List.of(store.create("a/b", SMALL), store.read("a/b"), store.list("a/", 1), store.delete(List.of("a/b"))))
                .allSatisfy(call -> assertThat(failure(call)).isNotInstanceOf(ObjectMissingException.class)
                        .hasMessageContaining(ObjectStoreKeys.ENDPOINT));
    }

    @Test
    void aListingFollowsItsPages() throws IOException {
        String page = "<ListBucketResult><IsTruncated>%s</IsTruncated><NextContinuationToken>%s</NextContinuationToken>"
                + "<Contents><Key>prefix/a/%s</Key></Contents></ListBucketResult>";
        ObjectStore store = storeOn(ok(page.formatted(true, "one", "x")), ok(page.formatted(true, "two", "folder/")),
                ok(page.formatted(false, "", "y")), ok(page.formatted(true, "same", "z")));
        assertThat(store.list("a/", 10).join()).containsExactly("a/x", "a/y");
        assertThat(server.requests.get(2).uri()).contains("continuation-token=two");
        assertThat(failure(store.list("a/", 10))).hasMessageContaining("cannot continue");
    }

    /** A page of a versioned bucket that has only delete markers. A whole period of the timeout passes before it is sent. */
    private HttpHandler slowEmptyPage(String token) {
        return exchange -> {
            if (server.requests.size() > 1) {
                timer.expire();
            }
            ok("<ListBucketResult><IsTruncated>true</IsTruncated><NextContinuationToken>" + token + "</NextContinuationToken></ListBucketResult>")
                    .handle(exchange);
        };
    }

    @Test
    void aListingSurvivesPagesOfDeleteMarkers() throws IOException {
        ObjectStore store = storeOn(slowEmptyPage("1"), slowEmptyPage("2"), slowEmptyPage("3"),
                ok("<ListBucketResult><IsTruncated>false</IsTruncated><Contents><Key>prefix/a/x</Key></Contents></ListBucketResult>"));
        assertThat(store.list("a/", 1).join()).containsExactly("a/x");
        assertThat(server.requests).allMatch(request -> request.uri().contains("max-keys=1000"));
    }

    private static HttpHandler deleted(IntStream keys) {
        return ok(keys.mapToObj(i -> "<Deleted><Key>prefix/a/" + i + "</Key></Deleted>").collect(joining("", "<DeleteResult>", "</DeleteResult>")));
    }

    @Test
    void aDeletionSucceedsOnlyIfTheServerConfirmsEachKey() throws IOException {
        ObjectStore store = storeOn(deleted(IntStream.of(0)), ok(""),
                ok("<DeleteResult><Deleted><Key>prefix/a/0</Key></Deleted><Error><Key>prefix/a/1</Key><Code>NoSuchKey</Code></Error></DeleteResult>"),
                error(200, "InternalError", ""));
        List<String> keys = List.of("a/0", "a/1");
        assertThat(failure(store.delete(keys))).hasMessageContaining("prefix/a/1");
        assertThat(failure(store.delete(keys))).hasMessageContaining("prefix/a/0");
        store.delete(keys).join();
        assertThat(failure(store.delete(keys))).hasMessageContaining("Cannot delete");
    }

    @Test
    void aDeletionIsBatchedAndFailsForOneKeptObject() throws IOException {
        ObjectStore store = storeOn(deleted(IntStream.range(0, 1000)),
                ok("<DeleteResult><Error><Key>prefix/a/1000</Key><Code>AccessDenied</Code><Message>No</Message></Error></DeleteResult>"));
        assertThat(failure(store.delete(IntStream.rangeClosed(0, 1000).mapToObj(i -> "a/" + i).toList())))
                .hasMessageContainingAll("prefix/a/1000", "AccessDenied");
        assertThat(server.requests).hasSize(2).allMatch(request -> request.headers().containsKey("Content-MD5"));
    }

    @ParameterizedTest
    @CsvSource({"403, AccessDenied, s3:ListBucket", "403, AccessDenied, kms:GenerateDataKey", "400, KMS.DisabledException, sse.kms.key.id",
        "301, PermanentRedirect, is in eu-west-3", "400, AuthorizationHeaderMalformed, s3.region",
        "403, RequestTimeTooSkewed, clocks", "400, ExpiredToken, session token", "400, Unheard, HTTP 400 Unheard"})
    void aRefusalNamesItsCauseWithoutCredentials(int status, String code, String expected) throws IOException {
        storeOn(error(status, code, ScriptedS3.KEY_ID + " " + ScriptedS3.SECRET + " t0ken", "x-amz-bucket-region", "eu-west-3"));
        Throwable failure = failure(open(ObjectStoreKeys.SESSION_TOKEN, "t0ken").read("a/b"));
        assertThat(failure).hasMessageContainingAll("s3://bucket/prefix/", expected);
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            assertThat(cause).hasMessageNotContainingAny(ScriptedS3.KEY_ID, ScriptedS3.SECRET, "t0ken");
        }
    }

    @Test
    void anUnreachableServerIsNamed() throws IOException {
        storeOn(ok(""));
        String endpoint = "http://127.0.0.1:" + Ports.reserve();
        assertThat(failure(open(ObjectStoreKeys.ENDPOINT, endpoint).read("a/b"))).hasMessageContainingAll(endpoint + " is unreachable", "refused");
        assertThat(S3Failures.describe(SdkClientException.create("", new IOException(new UnknownHostException("s3.invalid"))), settings()))
                .contains("The host s3.invalid is unknown");
    }

    @Test
    void aPrivateIssuerIsTrustedOnlyIfItIsConfigured() throws Exception {
        CertificateAuthority authority = new CertificateAuthority();
        server = resources.add(new ScriptedS3(tls(authority), ok("x")));
        assertThat(failure(open().read("a/b"))).hasMessageContainingAll("is not trusted", ObjectStoreKeys.CA_FILE);
        assertThat(open(ObjectStoreKeys.CA_FILE, authority.writePemTruststore(directory.resolve("ca.pem")).toString()).read("a/b").join())
                .containsExactly('x');
        Path empty = Files.createFile(directory.resolve("empty.pem"));
        assertThatThrownBy(() -> open(ObjectStoreKeys.CA_FILE, empty.toString())).isInstanceOf(ConfigException.class)
                .hasMessageContaining(ObjectStoreKeys.CA_FILE);
    }

    /** The lane has one thread, so the next call succeeds only if the timeout has freed it. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aServerThatStopsReadingOrTricklesDoesNotKeepAThread(boolean secured) throws Exception {
        Semaphore stalled = new Semaphore(0);
        HttpHandler trickle = exchange -> {
            exchange.sendResponseHeaders(206, 100);
            exchange.getResponseBody().write(1);
            exchange.getResponseBody().flush();
            stalled.release();
        };
        CertificateAuthority authority = new CertificateAuthority();
        server = resources.add(new ScriptedS3(secured ? tls(authority) : null, exchange -> stalled.release(), ok(""), trickle,
                reply(206, "x", "Content-Range", "bytes 0-0/1")));
        ObjectStore store = open(ObjectStoreKeys.CA_FILE, authority.writePemTruststore(directory.resolve("ca.pem")).toString());

        assertTimesOut(store.create("a/b", Stores.segment(16 << 20)), stalled);
        assertThat(store.create("a/b", Stores.segment(1)).join()).isTrue();
        assertTimesOut(store.read("a/b", 0, 100), stalled);
        assertThat(store.read("a/b", 0, 1).join()).containsExactly('x');
    }

    private void assertTimesOut(CompletableFuture<?> call, Semaphore stalled) throws InterruptedException {
        stalled.acquire();
        Wait.until("the timeout", () -> {
            timer.expire();
            return call.isDone();
        });
        assertThat(failure(call)).hasMessageContaining("timed out");
    }

    private SSLContext tls(CertificateAuthority authority) throws Exception {
        char[] password = CertificateAuthority.PASSWORD.toCharArray();
        Path keystore = CertificateAuthority.writePkcs12Keystore(authority.issue("CN=localhost"), directory.resolve("server.p12"));
        KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(KeyStore.getInstance(keystore.toFile(), password), password);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys.getKeyManagers(), null, null);
        return context;
    }
}
