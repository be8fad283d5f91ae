package org.milena.broker.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.milena.broker.s3.ScriptedS3.ok;
import static org.milena.broker.s3.ScriptedS3.reply;
import static org.milena.broker.s3.Stores.failure;

import com.sun.net.httpserver.HttpHandler;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.milena.broker.config.ObjectStoreKeys;
import org.milena.broker.objects.ObjectStore;
import org.milena.broker.platform.Resources;

/**
 * Whose credentials the S3 store uses when the broker's configs have none. The instance always offers a role. System properties point the SDK to
 * mocks of the instance metadata, of the container's endpoint and of STS.
 */
@Isolated
class CredentialsTest {

    private static final Pattern CREDENTIAL_VARIABLE = Pattern.compile("AWS_(ACCESS|SECRET|WEB_IDENTITY|PROFILE|CONTAINER).*");
    private static final String ROLE_ARN = "arn:aws:iam::123456789012:role/milena";
    private static final String ROLE = """
            <%1$sResponse><%1$sResult><Credentials>
            <AccessKeyId>KEYOFTHEROLE</AccessKeyId><SecretAccessKey>secret</SecretAccessKey><SessionToken>token</SessionToken>
            <Expiration>2999-01-01T00:00:00Z</Expiration></Credentials>
            <AssumedRoleUser><Arn>arn:aws:sts::123456789012:assumed-role/milena/test</Arn></AssumedRoleUser>
            </%1$sResult></%1$sResponse>""";
    private static final String JSON = """
            {"AccessKeyId": "%s", "SecretAccessKey": "secret", "Token": "token", "Expiration": "2999-01-01T00:00:00Z"}""";
    private static final HttpHandler STS_FAILS = reply(400,
            "<ErrorResponse><Error><Code>InvalidIdentityToken</Code><Message>No keys of the issuer</Message></Error></ErrorResponse>");

    private final Resources resources = new Resources();
    private final Properties original = (Properties) System.getProperties().clone();
    private ScriptedS3 s3;
    private ScriptedS3 instance;
    private ObjectStore store;

    @TempDir
    private Path home;

    @BeforeEach
    void start() throws IOException {
        assumeTrue(System.getenv().keySet().stream().noneMatch(CREDENTIAL_VARIABLE.asMatchPredicate()), "The environment has credentials for AWS");
        s3 = resources.add(new ScriptedS3(null, ok("x")));
        instance = resources.add(new ScriptedS3(null, ok("token"), ok("node"), ok(JSON.formatted("KEYOFTHENODE"))));
        System.setProperty("aws.ec2MetadataServiceEndpoint", instance.endpoint());
        System.setProperty("aws.disableEc2Metadata", "false");
        System.setProperty("aws.region", "eu-north-1");
        System.setProperty("aws.sharedCredentialsFile", Files.createFile(home.resolve("credentials")).toString());
        profiles("[default]\nregion = eu-north-1");
        sts(STS_FAILS);
        store = Stores.open(resources, Map.of(ObjectStoreKeys.URL, "s3://bucket", ObjectStoreKeys.ENDPOINT, s3.endpoint()));
    }

    @AfterEach
    void close() {
        System.setProperties(original);
        resources.close();
    }

    private void profiles(String text) throws IOException {
        System.setProperty("aws.configFile", Files.writeString(home.resolve("config"), text).toString());
    }

    private void sts(HttpHandler... script) throws IOException {
        System.setProperty("aws.endpointUrlSts", resources.add(new ScriptedS3(null, script)).endpoint());
    }

    private void assertRefused(String... causes) {
        assertThat(failure(store.read("a/b"))).hasMessageContainingAll(causes);
        assertThat(s3.requests).isEmpty();
        assertThat(instance.requests).isEmpty();
    }

    private void assertSignsWith(String keyId) {
        store.read("a/b").join();
        assertThat(s3.requests).singleElement().satisfies(request -> assertThat(request.headers().getFirst("Authorization")).contains(keyId));
    }

    @Test
    void theInstanceIsUsedIfNothingElseIsConfigured() {
        assertSignsWith("KEYOFTHENODE");
    }

    @Test
    void aWebIdentityRecoversFromAMissingTokenAndAFailureOfSts() throws IOException {
        sts(STS_FAILS, ok(ROLE.formatted("AssumeRoleWithWebIdentity")));
        System.setProperty("aws.roleArn", ROLE_ARN);
        System.setProperty("aws.webIdentityTokenFile", home.resolve("jwt").toString());
        assertRefused("web identity", home.resolve("jwt").toString());
        Files.writeString(home.resolve("jwt"), "jwt");
        assertRefused("web identity", "No keys of the issuer");
        assertSignsWith("KEYOFTHEROLE");
    }

    @Test
    void theRoleOfAProfileRecoversFromAFailureOfSts() throws IOException {
        sts(STS_FAILS, ok(ROLE.formatted("AssumeRole")));
        profiles("[default]\nrole_arn = " + ROLE_ARN + "\nsource_profile = user\n[profile user]\naws_access_key_id = A\naws_secret_access_key = B");
        assertRefused("profile default", "No keys of the issuer");
        assertSignsWith("KEYOFTHEROLE");
    }

    @Test
    void theContainerRecoversFromAFailure() throws IOException {
        ScriptedS3 agent = resources.add(new ScriptedS3(null, reply(400, "{}"), ok(JSON.formatted("KEYOFTHEPOD"))));
        System.setProperty("aws.containerCredentialsFullUri", agent.endpoint());
        assertRefused("container");
        assertSignsWith("KEYOFTHEPOD");
    }

    @Test
    void aProfileIsAwaitedUntilItsFilesAreSound() throws IOException {
        System.setProperty("aws.profile", "broker");
        assertRefused("profile broker");
        Files.delete(home.resolve("config"));
        assertRefused("AWS_CONFIG_FILE");
        profiles("[profile broker");
        assertRefused("profile files", "line 1");
        profiles("[profile broker]\nregion = eu-north-1");
        Files.delete(home.resolve("credentials"));
        assertRefused(home.resolve("credentials").toString());
        Files.writeString(home.resolve("credentials"), "[broker]\naws_access_key_id = KEYOFTHEPROFILE\naws_secret_access_key = secret");
        assertSignsWith("KEYOFTHEPROFILE");
    }

    @Test
    void aProfileMayRunAProgram() throws IOException {
        Path output = Files.writeString(home.resolve("output"), "{\"Version\": 1, \"AccessKeyId\": \"KEYOFTHEPROGRAM\", \"SecretAccessKey\": \"s\"}");
        profiles("[default]\ncredential_process = cat " + output);
        assertSignsWith("KEYOFTHEPROGRAM");
    }

    @Test
    void aKeyWithoutItsSecretIsRefused() {
        System.setProperty("aws.accessKeyId", "KEYOFTHEJVM");
        assertRefused("system properties", "aws.secretAccessKey");
        System.setProperty("aws.secretAccessKey", "secret");
        assertSignsWith("KEYOFTHEJVM");
    }

    @ParameterizedTest
    @ValueSource(strings = {"sso_session = company\nsso_account_id = 1\nsso_role_name = r", "login_session = arn:aws:iam::1:user/u",
        "role_arn = r\nsource_profile = me\n[profile me]\nsso_start_url = u\nsso_region = r\nsso_account_id = 1\nsso_role_name = r"})
    void aProfileThatNeedsAPersonToSignInIsRefused(String profile) throws IOException {
        profiles("[default]\n" + profile);
        assertRefused("profile default", "SSO", "credential_process");
    }
}
