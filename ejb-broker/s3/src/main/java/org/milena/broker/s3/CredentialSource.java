package org.milena.broker.s3;

import static software.amazon.awssdk.core.SdkSystemSetting.AWS_ACCESS_KEY_ID;
import static software.amazon.awssdk.core.SdkSystemSetting.AWS_CONTAINER_CREDENTIALS_FULL_URI;
import static software.amazon.awssdk.core.SdkSystemSetting.AWS_CONTAINER_CREDENTIALS_RELATIVE_URI;
import static software.amazon.awssdk.core.SdkSystemSetting.AWS_WEB_IDENTITY_TOKEN_FILE;
import static software.amazon.awssdk.profiles.ProfileFileSystemSetting.AWS_CONFIG_FILE;
import static software.amazon.awssdk.profiles.ProfileFileSystemSetting.AWS_PROFILE;
import static software.amazon.awssdk.profiles.ProfileFileSystemSetting.AWS_SHARED_CREDENTIALS_FILE;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;
import org.milena.broker.config.ObjectStoreKeys;
import org.milena.broker.objects.ObjectStoreException;
import org.milena.broker.objects.S3Settings;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.auth.credentials.ContainerCredentialsProvider;
import software.amazon.awssdk.auth.credentials.EnvironmentVariableCredentialsProvider;
import software.amazon.awssdk.auth.credentials.InstanceProfileCredentialsProvider;
import software.amazon.awssdk.auth.credentials.ProfileCredentialsProvider;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.auth.credentials.SystemPropertyCredentialsProvider;
import software.amazon.awssdk.auth.credentials.WebIdentityTokenFileCredentialsProvider;
import software.amazon.awssdk.profiles.Profile;
import software.amazon.awssdk.profiles.ProfileFile;
import software.amazon.awssdk.profiles.ProfileFileLocation;
import software.amazon.awssdk.utils.StringUtils;
import software.amazon.awssdk.utils.SystemSetting;

/**
 * The one source of the broker's credentials. It is the first that is <em>configured</em>, in the order of the SDK's default chain. That chain takes
 * the first that <em>succeeds</em> and keeps it, so one failed request to STS would bind the broker to the role of its instance.
 *
 * @param name for messages
 */
record CredentialSource(String name, AwsCredentialsProvider provider) {

    /** A profile without any of these has only options, such as a region. */
    private static final Pattern CREDENTIAL_PROPERTY = Pattern.compile(
            "aws_access_key_id|aws_session_token|role_arn|credential_process|login_session|sso_\\w+");
    private static final String NO_OTHER_SOURCE = "No other source of credentials is tried, because it may be another principal. ";

    /**
     * Sends no request for credentials.
     *
     * @throws ObjectStoreException if it is unknown whether a profile has credentials
     */
    static CredentialSource of(S3Settings settings) {
        if (settings.accessKeyId() != null) {
            return new CredentialSource("the broker's configs", fromConfigs(settings));
        }
        if (StringUtils.isNotBlank(System.getProperty(AWS_ACCESS_KEY_ID.property()))) {
            return new CredentialSource("the system properties", SystemPropertyCredentialsProvider.create());
        }
        if (StringUtils.isNotBlank(System.getenv(AWS_ACCESS_KEY_ID.environmentVariable()))) {
            return new CredentialSource("the environment variables", EnvironmentVariableCredentialsProvider.create());
        }
        if (isSet(AWS_WEB_IDENTITY_TOKEN_FILE)) {
            return new CredentialSource("the web identity token",
                    WebIdentityTokenFileCredentialsProvider.builder().asyncCredentialUpdateEnabled(false).build());
        }
        return fromProfile().orElseGet(CredentialSource::fromHost);
    }

    private static AwsCredentialsProvider fromConfigs(S3Settings settings) {
        String id = settings.accessKeyId().value();
        String secret = settings.secretAccessKey().value();
        return StaticCredentialsProvider.create(settings.sessionToken() == null ? AwsBasicCredentials.create(id, secret)
                : AwsSessionCredentials.create(id, secret, settings.sessionToken().value()));
    }

    private static Optional<CredentialSource> fromProfile() {
        String name = AWS_PROFILE.getStringValueOrThrow();
        ProfileFile files = profileFiles();
        Optional<Profile> profile = files.profile(name);
        if (profile.isEmpty() && isSet(AWS_PROFILE) && !name.equals(AWS_PROFILE.defaultValue())) {
            throw new ObjectStoreException("The AWS profile " + name + " does not exist. " + NO_OTHER_SOURCE + "Create it, or correct AWS_PROFILE");
        }
        return profile.filter(found -> found.properties().keySet().stream().anyMatch(CREDENTIAL_PROPERTY.asMatchPredicate()))
                .map(found -> new CredentialSource("the AWS profile " + name,
                        ProfileCredentialsProvider.builder().profileFile(files).profileName(name).build()));
    }

    private static ProfileFile profileFiles() {
        requireReadable(ProfileFileLocation.credentialsFilePath(), AWS_SHARED_CREDENTIALS_FILE);
        requireReadable(ProfileFileLocation.configurationFilePath(), AWS_CONFIG_FILE);
        try {
            return ProfileFile.defaultProfileFile();
        } catch (RuntimeException e) {
            throw new ObjectStoreException("The AWS profile files are invalid. " + NO_OTHER_SOURCE + "Correct them: " + e.getMessage());
        }
    }

    /** The SDK takes a file that it cannot read for an empty one. */
    private static void requireReadable(Path file, SystemSetting location) {
        boolean isExpected = isSet(location) || Files.exists(file);
        if (isExpected && !Files.isReadable(file)) {
            throw new ObjectStoreException("The file " + file + " cannot be read. " + NO_OTHER_SOURCE + "Make it readable, or correct "
                    + location.environmentVariable());
        }
    }

    private static CredentialSource fromHost() {
        if (isSet(AWS_CONTAINER_CREDENTIALS_RELATIVE_URI) || isSet(AWS_CONTAINER_CREDENTIALS_FULL_URI)) {
            return new CredentialSource("the container", ContainerCredentialsProvider.builder().asyncCredentialUpdateEnabled(false).build());
        }
        return new CredentialSource("the instance", InstanceProfileCredentialsProvider.builder().asyncCredentialUpdateEnabled(false).build());
    }

    private static boolean isSet(SystemSetting setting) {
        return setting.getNonDefaultStringValue().filter(StringUtils::isNotBlank).isPresent();
    }

    /** Describes a failure of the provider for an operator. */
    String describe(RuntimeException failure) {
        if (provider instanceof InstanceProfileCredentialsProvider) {
            return "No credentials were found. Set " + ObjectStoreKeys.ACCESS_KEY_ID + " and " + ObjectStoreKeys.SECRET_ACCESS_KEY
                    + ", or give the broker a role. " + failure.getMessage();
        }
        if (S3Failures.cause(failure, ClassNotFoundException.class) != null) { // The EAR lacks the SDK's modules sso and signin.
            return "Milena cannot use " + name + ", because it needs a person to sign in (SSO or aws login). Give the broker a role, an access "
                    + "key or a profile with credential_process, and restart it";
        }
        return "The credentials of " + name + " are unavailable. " + NO_OTHER_SOURCE + "The next request tries again. " + failure.getMessage();
    }
}
