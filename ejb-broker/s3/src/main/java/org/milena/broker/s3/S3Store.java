package org.milena.broker.s3;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntFunction;
import org.milena.broker.config.ObjectStoreKeys;
import org.milena.broker.objects.BlockingStore;
import org.milena.broker.objects.ObjectContent;
import org.milena.broker.objects.ObjectMissingException;
import org.milena.broker.objects.ObjectStoreException;
import org.milena.broker.objects.ObjectTooShortException;
import org.milena.broker.objects.S3Settings;
import org.milena.broker.objects.StoreCall;
import software.amazon.awssdk.core.ResponseInputStream;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.core.sync.ResponseTransformer;
import software.amazon.awssdk.http.ContentStreamProvider;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.DeleteObjectsResponse;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Request;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Response;
import software.amazon.awssdk.services.s3.model.ObjectIdentifier;
import software.amazon.awssdk.services.s3.model.PutObjectRequest;
import software.amazon.awssdk.services.s3.model.S3Error;
import software.amazon.awssdk.services.s3.model.S3Exception;
import software.amazon.awssdk.services.s3.model.ServerSideEncryption;

/**
 * The store of an {@code s3:} URL. An upload reads its content twice, first for the checksum that the server verifies, and is never buffered. Only
 * S3's own error code makes an object missing, so a wrong bucket or a proxy's error page is a failure and not an empty store.
 */
final class S3Store implements BlockingStore {

    /** S3's limit for a page of a listing, and for the keys of one deletion. */
    private static final int MAX_KEYS = 1000;
    /** Enough for a full page, and for any error. */
    private static final int MAX_XML_BYTES = 8 << 20;
    private static final int COPY_BYTES = 128 << 10;
    private static final String NO_SUCH_KEY = "NoSuchKey";

    private final S3Settings settings;
    private final SdkSession session;

    S3Store(S3Settings settings, SdkSession session) {
        this.settings = settings;
        this.session = session;
    }

    @Override
    public String location() {
        return "s3://" + settings.bucket() + "/" + settings.prefix();
    }

    @Override
    public boolean create(String key, ObjectContent content, StoreCall call) throws IOException {
        PutObjectRequest.Builder request = PutObjectRequest.builder().bucket(settings.bucket()).key(settings.prefix() + key).ifNoneMatch("*")
                .contentMD5(md5(content));
        if (settings.kmsKeyId() != null) {
            request.serverSideEncryption(ServerSideEncryption.AWS_KMS).ssekmsKeyId(settings.kmsKeyId());
        }
        return session.run(call, MAX_XML_BYTES, s3 -> {
            try (Attempts attempts = new Attempts(content)) {
                if (s3.putObject(request.build(), RequestBody.fromContentProvider(attempts, content.length(), "application/octet-stream"))
                        .eTag() == null) {
                    throw notS3();
                }
                return true;
            } catch (S3Exception e) {
                if (e.statusCode() == S3Failures.PRECONDITION_FAILED) {
                    return false;
                }
                throw e;
            }
        });
    }

    private static String md5(ObjectContent content) throws IOException {
        try (InputStream in = content.open()) {
            MessageDigest digest = MessageDigest.getInstance("MD5");
            byte[] buffer = new byte[(int) Math.min(COPY_BYTES, content.length() + 1)];
            for (int count; (count = in.read(buffer)) >= 0; ) {
                digest.update(buffer, 0, count);
            }
            return Base64.getEncoder().encodeToString(digest.digest());
        } catch (NoSuchAlgorithmException e) {
            throw new ObjectStoreException("This JVM does not allow MD5, which the checksum of an upload needs", e);
        }
    }

    @Override
    public byte[] read(String key, StoreCall call) throws IOException {
        return session.run(call, MAX_WHOLE_OBJECT_BYTES, s3 -> {
            try (ResponseInputStream<GetObjectResponse> body = get(s3, key, null)) {
                if (body.response().eTag() == null || body.response().contentRange() != null) {
                    throw notS3();
                }
                return body.readAllBytes();
            }
        });
    }

    @Override
    public byte[] read(String key, long position, int length, IntFunction<byte[]> arrays, StoreCall call) throws IOException {
        if (length == 0) { // HTTP has no empty range.
            requireLength(key, position, call);
            return new byte[0];
        }
        String range = position + "-" + (position + length - 1);
        return session.run(call, Math.max(length, MAX_XML_BYTES), s3 -> {
            try (ResponseInputStream<GetObjectResponse> body = get(s3, key, "bytes=" + range)) {
                String returned = body.response().contentRange();
                if (endsBefore(returned, position + length)) {
                    throw new ObjectTooShortException("The server did not return exactly the bytes " + range + ": the object is shorter");
                }
                boolean isRange = returned == null ? position == 0 && body.response().eTag() != null : returned.startsWith("bytes " + range + "/");
                byte[] bytes = arrays.apply(length);
                if (!isRange || body.readNBytes(bytes, 0, length) != length || body.read() >= 0) {
                    throw new ObjectStoreException("The server did not return exactly the bytes " + range + ": the object is shorter, or the "
                            + "server does not support ranges");
                }
                return bytes;
            } catch (S3Exception e) {
                throw e.statusCode() == S3Failures.RANGE_NOT_SATISFIABLE ? new ObjectTooShortException(S3Failures.describe(e, settings)) : e;
            }
        });
    }

    /** Only the object's size in the response proves that. A body that ends early may be a broken connection. */
    private static boolean endsBefore(String contentRange, long end) {
        String size = contentRange == null ? "" : contentRange.substring(contentRange.lastIndexOf('/') + 1);
        return size.matches("\\d{1,18}") && Long.parseLong(size) < end;
    }

    private void requireLength(String key, long length, StoreCall call) throws IOException {
        if (length > 0) {
            read(key, length - 1, 1, byte[]::new, call);
            return;
        }
        session.run(call, MAX_XML_BYTES, s3 -> {
            try {
                get(s3, key, "bytes=0-0").close();
            } catch (S3Exception e) {
                if (e.statusCode() != S3Failures.RANGE_NOT_SATISFIABLE) { // The object is empty.
                    throw e;
                }
            }
            return null;
        });
    }

    private ResponseInputStream<GetObjectResponse> get(S3Client s3, String key, String range) {
        try {
            // Without a timeout for the first read, for which the SDK would start a thread that it never stops.
            return s3.getObject(request -> request.bucket(settings.bucket()).key(settings.prefix() + key).range(range),
                    ResponseTransformer.toInputStream(Duration.ZERO));
        } catch (S3Exception e) {
            boolean isMissing = e.statusCode() == S3Failures.NOT_FOUND && S3Failures.code(e).equals(NO_SUCH_KEY);
            throw isMissing ? new ObjectMissingException(key) : e;
        }
    }

    @Override
    public List<String> list(String prefix, int limit, StoreCall call) throws IOException {
        return session.run(call, MAX_XML_BYTES, s3 -> {
            // Full pages whatever the limit, because a server may count the delete markers that it skips.
            ListObjectsV2Request.Builder request = ListObjectsV2Request.builder().bucket(settings.bucket()).prefix(settings.prefix() + prefix)
                    .maxKeys(MAX_KEYS);
            S3Listing listing = new S3Listing(settings.prefix(), prefix, limit);
            while (true) {
                ListObjectsV2Response page = s3.listObjectsV2(request.continuationToken(listing.token()).build());
                if (page.isTruncated() == null) {
                    throw notS3();
                }
                if (!listing.add(page)) {
                    return listing.keys();
                }
                call.advanced();
            }
        });
    }

    @Override
    public void delete(List<String> keys, StoreCall call) throws IOException {
        for (int from = 0; from < keys.size(); from += MAX_KEYS) {
            List<ObjectIdentifier> batch = keys.subList(from, Math.min(keys.size(), from + MAX_KEYS)).stream()
                    .map(key -> ObjectIdentifier.builder().key(settings.prefix() + key).build()).toList();
            requireDeleted(batch, session.run(call, MAX_XML_BYTES,
                    s3 -> s3.deleteObjects(request -> request.bucket(settings.bucket()).delete(delete -> delete.objects(batch)))));
            call.advanced();
        }
    }

    /** The status is 200 whatever has happened to the keys, and a response without errors may be a proxy's. So each key needs its confirmation. */
    private void requireDeleted(List<ObjectIdentifier> batch, DeleteObjectsResponse response) {
        List<S3Error> errors = response.errors().stream().filter(error -> !NO_SUCH_KEY.equals(error.code())).toList();
        if (!errors.isEmpty()) {
            S3Error first = errors.get(0);
            throw new ObjectStoreException(session.withoutCredentials("The server has kept " + errors.size() + " of the objects, such as "
                    + first.key() + " (" + first.code() + ": " + first.message() + "). The broker needs s3:DeleteObject"));
        }
        Set<String> gone = new HashSet<>();
        response.deleted().forEach(deleted -> gone.add(deleted.key()));
        response.errors().forEach(missing -> gone.add(missing.key()));
        for (ObjectIdentifier object : batch) {
            if (!gone.contains(object.key())) {
                throw new ObjectStoreException("The server has not confirmed the deletion of " + object.key() + ". Check "
                        + ObjectStoreKeys.ENDPOINT + " and the proxies before it");
            }
        }
    }

    private static ObjectStoreException notS3() {
        return new ObjectStoreException("The response is not one of S3. Check " + ObjectStoreKeys.ENDPOINT + " and the proxies before it");
    }

    @Override
    public void close() {
        session.close();
    }

    /** Opens the content for each attempt, and closes all streams at the end, because the SDK leaves some open. */
    private static final class Attempts implements ContentStreamProvider, AutoCloseable {

        private final ObjectContent content;
        private final List<InputStream> streams = new ArrayList<>();

        Attempts(ObjectContent content) {
            this.content = content;
        }

        @Override
        public InputStream newStream() {
            try {
                InputStream stream = content.open();
                streams.add(stream);
                return stream;
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        @Override
        public void close() throws IOException {
            for (InputStream stream : streams) {
                stream.close();
            }
        }
    }
}
