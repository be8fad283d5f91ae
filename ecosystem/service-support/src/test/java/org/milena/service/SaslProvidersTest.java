package org.milena.service;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URL;
import java.net.URLClassLoader;
import java.security.Security;
import java.util.Arrays;
import java.util.Map;
import javax.security.auth.callback.CallbackHandler;
import javax.security.sasl.Sasl;
import org.apache.kafka.common.security.authenticator.SaslClientCallbackHandler;
import org.apache.kafka.common.security.scram.ScramLoginModule;
import org.junit.jupiter.api.Test;
import org.milena.common.config.ConfigKeys;
import org.slf4j.Logger;

/** Two deployments with a copy of kafka-clients each, beside an application that has a third. */
class SaslProvidersTest {

    @Test
    void eachDeploymentKeepsItsOwnClientsAndLeavesNothingBehind() throws Exception {
        try (URLClassLoader connect = deployment(); URLClassLoader sql = deployment()) {
            AutoCloseable first = install(connect);
            try {
                AutoCloseable second = install(sql);
                try {
                    new ScramLoginModule();
                    assertThat(loaderOfScramClient(connect)).isSameAs(connect);
                    assertThat(loaderOfScramClient(sql)).isSameAs(sql);
                    assertThat(loaderOfScramClient(getClass().getClassLoader())).isSameAs(getClass().getClassLoader());
                    first.close();
                    assertThat(loaderOfScramClient(sql)).isSameAs(sql);
                } finally {
                    second.close();
                }
            } finally {
                first.close();
            }
            assertThat(Arrays.stream(Security.getProviders()).<Object>map(provider -> provider.getClass().getClassLoader()))
                    .doesNotContain(connect, sql);
            assertThat(loaderOfScramClient(getClass().getClassLoader())).isSameAs(getClass().getClassLoader());
        }
    }

    private static URLClassLoader deployment() {
        return new URLClassLoader(Arrays.stream(new Class<?>[] {SaslProviders.class, ConfigKeys.class, ScramLoginModule.class, Logger.class})
                .map(type -> type.getProtectionDomain().getCodeSource().getLocation()).toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
    }

    private static AutoCloseable install(ClassLoader deployment) throws ReflectiveOperationException {
        Class<?> kind = deployment.loadClass(ServiceKind.class.getName());
        return (AutoCloseable) deployment.loadClass(SaslProviders.class.getName()).getMethod("install", kind)
                .invoke(null, kind.getEnumConstants()[0]);
    }

    private static ClassLoader loaderOfScramClient(ClassLoader client) throws Exception {
        CallbackHandler handler = (CallbackHandler) client.loadClass(SaslClientCallbackHandler.class.getName()).getConstructor().newInstance();
        return Sasl.createSaslClient(new String[] {"SCRAM-SHA-512"}, null, "kafka", "127.0.0.1", Map.of(), handler).getClass().getClassLoader();
    }
}
