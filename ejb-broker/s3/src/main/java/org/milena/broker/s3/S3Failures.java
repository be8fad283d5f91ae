package org.milena.broker.s3;

import java.io.IOException;
import java.net.ConnectException;
import java.net.UnknownHostException;
import java.security.cert.CertificateException;
import javax.net.ssl.SSLException;
import org.milena.broker.config.ObjectStoreKeys;
import org.milena.broker.objects.S3Settings;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.exception.SdkException;

/** Describes a failed request for an operator: its cause, and the config or permission to check. */
final class S3Failures {

    static final int NOT_FOUND = 404;
    static final int CONFLICT = 409;
    static final int PRECONDITION_FAILED = 412;
    static final int RANGE_NOT_SATISFIABLE = 416;

    private static final int MAX_SERVER_TEXT = 4000;

    private S3Failures() {
    }

    static String describe(SdkException failure, S3Settings settings) {
        if (failure instanceof AwsServiceException refusal && refusal.awsErrorDetails() != null) {
            return describeRefusal(refusal, settings);
        }
        String server = settings.endpoint() == null ? "Amazon S3" : settings.endpoint().toString();
        UnknownHostException unknown = cause(failure, UnknownHostException.class);
        if (unknown != null) {
            return "The host " + unknown.getMessage() + " is unknown. Check " + (settings.endpoint() == null ? ObjectStoreKeys.REGION
                    : ObjectStoreKeys.ENDPOINT + (settings.pathStyle() ? "" : ", " + ObjectStoreKeys.PATH_STYLE)) + " and the DNS";
        }
        CertificateException certificate = cause(failure, CertificateException.class);
        if (certificate != null) {
            return "The certificate of " + server + " is not trusted (" + certificate.getMessage() + "). It needs the endpoint's host name, and an "
                    + "issuer that is in " + ObjectStoreKeys.CA_FILE + " or else in the JVM's truststore";
        }
        IOException io = cause(failure, IOException.class);
        if (io instanceof ConnectException || io instanceof SSLException) {
            return server + " is unreachable (" + io.getMessage() + "). Check the server, the network and " + ObjectStoreKeys.ENDPOINT;
        }
        return "The request to " + server + " failed: " + (io == null ? failure.getMessage() : io.getMessage());
    }

    static String code(AwsServiceException refusal) {
        return refusal.awsErrorDetails() == null || refusal.awsErrorDetails().errorCode() == null ? "" : refusal.awsErrorDetails().errorCode();
    }

    private static String describeRefusal(AwsServiceException refusal, S3Settings settings) {
        String code = code(refusal);
        String region = refusal.awsErrorDetails().sdkHttpResponse().firstMatchingHeader("x-amz-bucket-region").orElse("another region");
        String explanation = switch (code) {
            case "NoSuchBucket" -> "The bucket " + settings.bucket() + " does not exist. Create it, or correct " + ObjectStoreKeys.URL;
            case "InvalidAccessKeyId" -> "The server does not know the access key id. Check " + ObjectStoreKeys.ACCESS_KEY_ID;
            case "SignatureDoesNotMatch" -> "The secret does not match the access key id. Check " + ObjectStoreKeys.SECRET_ACCESS_KEY;
            case "ExpiredToken", "InvalidToken", "TokenRefreshRequired" -> "The session token is expired or invalid. Renew the credentials";
            case "PermanentRedirect", "AuthorizationHeaderMalformed", "IllegalLocationConstraintException", "InvalidRegion" ->
                    "The bucket is in " + region + ". Check " + ObjectStoreKeys.REGION;
            case "AccessDenied", "AllAccessDisabled" -> "Access is denied. The broker needs s3:ListBucket on the bucket, and s3:GetObject, "
                    + "s3:PutObject and s3:DeleteObject on its objects. With SSE-KMS, it also needs kms:GenerateDataKey and kms:Decrypt on the key";
            case "RequestTimeTooSkewed" -> "The clocks of the broker and the server differ too much. Synchronize them";
            case "BadDigest" -> "The upload was damaged on its way, and the server has discarded it";
            case "InvalidRange" -> "The object ends before the requested range";
            case "NotImplemented" -> "The server lacks a part of the S3 API. Tiered storage needs conditional writes (If-None-Match)";
            case "" -> "The response is not one of S3. Check " + ObjectStoreKeys.ENDPOINT + " and the proxies before it";
            default -> code.regionMatches(true, 0, "KMS", 0, "KMS".length())
                    ? "The KMS key cannot be used. Check its state, " + ObjectStoreKeys.KMS_KEY_ID + " and the bucket's default encryption"
                    : "The server has refused the request";
        };
        String text = refusal.awsErrorDetails().errorMessage();
        return explanation + " (HTTP " + refusal.statusCode() + (code.isEmpty() ? "" : " " + code)
                + (text == null || text.length() > MAX_SERVER_TEXT ? "" : ": " + text.replaceAll("\\p{Cntrl}+", " ")) + ")";
    }

    static <T extends Throwable> T cause(Throwable failure, Class<T> type) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (type.isInstance(cause)) {
                return type.cast(cause);
            }
        }
        return null;
    }
}
