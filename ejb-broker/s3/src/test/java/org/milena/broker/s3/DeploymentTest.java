package org.milena.broker.s3;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.testing.CheapJvm;
import org.milena.testing.LongRun;
import org.milena.testing.process.ExternalProcess;

/** The S3 store as a guest in a JVM: its heap, its threads, its class loader, and the credentials of its environment. */
@LongRun
class DeploymentTest {

    private static final long LENGTH = (2L << 30) + 1;
    private static final String ROLE = """
            <AssumeRoleWithWebIdentityResponse><AssumeRoleWithWebIdentityResult><Credentials>
            <AccessKeyId>KEYOFTHEROLE</AccessKeyId><SecretAccessKey>secret</SecretAccessKey><SessionToken>token-of-the-role</SessionToken>
            <Expiration>2999-01-01T00:00:00Z</Expiration></Credentials>
            <AssumedRoleUser><Arn>arn:aws:sts::123456789012:assumed-role/milena/test</Arn></AssumedRoleUser>
            </AssumeRoleWithWebIdentityResult></AssumeRoleWithWebIdentityResponse>""";

    @TempDir
    private Path home;

    @Test
    void aRoleUploadsMoreThanTheHeapAndNothingIsLeftAfterwards() throws IOException {
        try (ScriptedS3 s3 = new ScriptedS3(null, ScriptedS3.ok(""));
             ScriptedS3 sts = new ScriptedS3(null, ScriptedS3.reply(200, ROLE, "Connection", "close"));
             ExternalProcess child = start(s3, Map.of("AWS_ENDPOINT_URL_STS", sts.endpoint(), "AWS_ROLE_ARN", "arn:aws:iam::123456789012:role/milena",
                     "AWS_WEB_IDENTITY_TOKEN_FILE", Files.writeString(home.resolve("token"), "jwt").toString()))) {
            child.awaitSuccess(Duration.ofMinutes(10));
            assertThat(s3.requests.get(0).headers().getFirst("x-amz-decoded-content-length")).isEqualTo(String.valueOf(LENGTH));
            assertThat(s3.requests).allSatisfy(request -> assertThat(request.headers().getFirst("Authorization")).contains("KEYOFTHEROLE"));
            assertThat(sts.requests).hasSize(1);
        }
    }

    @Test
    void missingCredentialsAreNamed() throws IOException {
        try (ScriptedS3 s3 = new ScriptedS3(null, ScriptedS3.ok("")); ExternalProcess child = start(s3, Map.of())) {
            assertThat(child.awaitExit(Duration.ofMinutes(10))).isNotZero();
            assertThat(child.err().toString()).contains("No credentials were found. Set milena.remote.s3.access.key.id");
            assertThat(s3.requests).isEmpty();
        }
    }

    /** The child inherits no variable and no profile, and its instance metadata is disabled, so the credential chain reaches only the mock. */
    private ExternalProcess start(ScriptedS3 s3, Map<String, String> environment) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(CheapJvm.command("-Xmx40m", "-XX:SoftRefLRUPolicyMSPerMB=0", "-Duser.home=" + home, "-cp",
                System.getProperty("java.class.path"), Deployment.class.getName(), s3.endpoint(), String.valueOf(LENGTH)));
        builder.environment().clear();
        builder.environment().putAll(Map.of("AWS_EC2_METADATA_DISABLED", "true", "AWS_REGION", "eu-north-1"));
        builder.environment().putAll(environment);
        return new ExternalProcess("the deployment", builder.start());
    }
}
