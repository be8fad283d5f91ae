package org.milena.broker.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.milena.broker.config.ObjectStoreKeys.ACCESS_KEY_ID;
import static org.milena.broker.config.ObjectStoreKeys.CA_FILE;
import static org.milena.broker.config.ObjectStoreKeys.ENDPOINT;
import static org.milena.broker.config.ObjectStoreKeys.KMS_KEY_ID;
import static org.milena.broker.config.ObjectStoreKeys.PATH_STYLE;
import static org.milena.broker.config.ObjectStoreKeys.REGION;
import static org.milena.broker.config.ObjectStoreKeys.SECRET_ACCESS_KEY;
import static org.milena.broker.config.ObjectStoreKeys.SESSION_TOKEN;
import static org.milena.broker.config.ObjectStoreKeys.URL;

import java.net.URI;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.config.types.Password;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.milena.broker.objects.ObjectContent;
import org.milena.broker.objects.ObjectStore;
import org.milena.broker.objects.S3Settings;
import org.milena.broker.platform.JvmPlatform;
import org.milena.broker.platform.Resources;

/** The configs of the bucket. The module {@code ejb-broker/s3} tests what the S3 store does with them. */
class ObjectStoreKeysTest {

    @Test
    @Proves(URL)
    void aFileUrlOpensItsDirectory(@TempDir Path directory) {
        try (Resources resources = new Resources()) {
            assertThat(open("file:" + directory, resources).create("a/b", ObjectContent.of(new byte[] {7})).join()).isTrue();
            assertThat(directory.resolve("a/b")).hasBinaryContent(new byte[] {7});
            assertThat(open("file://" + directory + "/", resources).read("a/b").join()).containsExactly(7);
        }
    }

    @Test
    void aBrokerWithoutTheSdkRefusesS3() {
        assertThatThrownBy(() -> open("s3://bucket", new Resources())).isInstanceOf(ConfigException.class).hasMessageContaining("Use a file: URL");
    }

    @Test
    @Proves({ENDPOINT, REGION, PATH_STYLE, ACCESS_KEY_ID, SECRET_ACCESS_KEY, SESSION_TOKEN, CA_FILE, KMS_KEY_ID})
    void theS3ConfigsReachTheStore() {
        assertThat(s3(Map.of(URL, "s3://logs/"))).isEqualTo(new S3Settings("logs", "", null, null, false, null, null, null, null, null));
        assertThat(s3(Map.of(URL, "s3://logs", ENDPOINT, "http://minio:9000")).pathStyle()).isTrue();
        S3Settings all = s3(Map.of(URL, "s3://logs/a/b.c", ENDPOINT, "https://s3.example.com", REGION, "eu-west-1", PATH_STYLE, "false",
                ACCESS_KEY_ID, "hunter1", SECRET_ACCESS_KEY, "hunter2", SESSION_TOKEN, "hunter3", CA_FILE, "/ca.pem", KMS_KEY_ID, "alias/k"));
        assertThat(all).isEqualTo(new S3Settings("logs", "a/b.c/", URI.create("https://s3.example.com"), "eu-west-1", false, new Password("hunter1"),
                new Password("hunter2"), new Password("hunter3"), Path.of("/ca.pem"), "alias/k"));
        assertThat(all.toString()).doesNotContain("hunter");
        assertThat(List.of(ACCESS_KEY_ID, SECRET_ACCESS_KEY, SESSION_TOKEN)).allMatch(key -> BrokerKeys.KEYS.get(key).sensitive());
    }

    @ParameterizedTest
    @ValueSource(strings = {"s3://id:hunter2@logs", "s3://logs?secret=hunter2", "s3://", "s3://logs/../x", "s3://logs//x", "gs://logs", "/dir",
        "file:dir", "file://host/dir"})
    void anInvalidUrlIsRefusedWithoutBeingPrinted(String url) {
        assertThatThrownBy(() -> BrokerConfig.of(Map.of(URL, url))).hasMessageContaining(URL + " must be").hasMessageNotContaining("hunter2");
    }

    @Test
    void incompleteConfigsAreRefusedWithoutTheirCredentials() {
        Map.of(Map.<String, String>of(), URL + " is not set", Map.of(URL, "s3://logs", SECRET_ACCESS_KEY, "hunter2"), "Set both",
                Map.of(URL, "s3://logs", SESSION_TOKEN, "hunter2"), "no effect without",
                Map.of(URL, "s3://logs", ENDPOINT, "https://id:hunter2@s3.example.com"), "without credentials",
                Map.of(URL, "s3://logs", ACCESS_KEY_ID, "a\nhunter2", SECRET_ACCESS_KEY, "x"), "without spaces")
                .forEach((keys, reason) -> assertThatThrownBy(() -> enabled(keys)).hasMessageContaining(reason).hasMessageNotContaining("hunter2"));
    }

    private static ObjectStore open(String url, Resources resources) {
        return new JvmPlatform(Thread::new, null, null).openObjectStore(enabled(Map.of(URL, url)), resources);
    }

    private static S3Settings s3(Map<String, String> keys) {
        return ObjectStoreKeys.s3(enabled(keys));
    }

    private static BrokerConfig enabled(Map<String, String> keys) {
        Map<String, String> all = new HashMap<>(keys);
        all.put(RemoteStorageKeys.SYSTEM_ENABLE, "true");
        return BrokerConfig.of(all);
    }
}
