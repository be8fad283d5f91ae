import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;
import org.gaul.s3proxy.AccessGrant;
import org.gaul.s3proxy.S3Proxy;
import org.gaul.s3proxy.auth.AuthenticationType;
import org.gaul.s3proxy.blobstore.BlobStore;
import org.gaul.s3proxy.nio2blob.FilesystemNio2BlobStore;

/**
 * S3Proxy on a directory, with a delay that can change while it runs, so that one broker can be measured with and without it. S3Proxy's own
 * latency option is fixed at the start.
 *
 * <p>Arguments: the endpoint, the directory whose subdirectories are the buckets, the access key id and the secret. Each line of the standard input
 * is a number of milliseconds to add to each request from then on, and is echoed when it applies. The server ends with its input.
 */
public final class DelayedS3 {

    private static volatile long delayMs;

    public static void main(String[] args) throws Exception {
        BlobStore store = new FilesystemNio2BlobStore(args[1]);
        S3Proxy server = S3Proxy.builder().endpoint(URI.create(args[0])).blobStore(store)
                .awsAuthentication(AuthenticationType.AWS_V2_OR_V4, args[2], args[3]).build();
        // S3Proxy calls the locator once for each request.
        server.setBlobStoreLocator((identity, bucket, key) -> {
            delay();
            return args[2].equals(identity) ? new AccessGrant(args[3], store) : null;
        });
        server.start();
        BufferedReader in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = in.readLine(); line != null; line = in.readLine()) {
            delayMs = Long.parseLong(line);
            System.out.println(line);
        }
        Runtime.getRuntime().halt(0);
    }

    private static void delay() {
        try {
            TimeUnit.MILLISECONDS.sleep(delayMs);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
