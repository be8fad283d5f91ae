package org.milena.broker.objects;

import java.net.URI;
import java.nio.file.Path;
import org.apache.kafka.common.config.types.Password;

/**
 * How to reach an S3 bucket. What is not configured is null.
 *
 * @param prefix   empty, or ends with {@code /}
 * @param caFile   PEM certificates that replace the JVM's truststore
 * @param kmsKeyId the key for server-side encryption
 */
public record S3Settings(String bucket, String prefix, URI endpoint, String region, boolean pathStyle, Password accessKeyId,
                         Password secretAccessKey, Password sessionToken, Path caFile, String kmsKeyId) {
}
