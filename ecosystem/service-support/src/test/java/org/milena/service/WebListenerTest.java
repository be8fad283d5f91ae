package org.milena.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The listener is found in the configurations of WildFly, Payara Server and Payara Micro. */
class WebListenerTest {

    @TempDir
    private Path dir;

    @ParameterizedTest
    @CsvSource({"http-listener-1, true, http, 8123", "http-listener, true, http, 8123", "http-listener-1, false, https, 8181"})
    void payaraUsesHttpIfItIsEnabled(String name, boolean enabled, String scheme, int port) throws IOException {
        Path domain = Files.writeString(dir.resolve("domain.xml"), """
                <domain><servers><server name="server" config-ref="server-config"/></servers><configs>
                  <config name="default-config"><network-listener name="http-listener-1" port="${HTTP_LISTENER_PORT}"/></config>
                  <config name="server-config"><protocol name="tls" security-enabled="true"/>
                    <network-listener name="admin-listener" port="4848"/>
                    <network-listener name="secure" protocol="tls" address="127.0.0.2" port="8181"/>
                    <network-listener name="%s" enabled="%s" address="127.0.0.2" port="8123"/></config>
                </configs></domain>""".formatted(name, enabled));
        assertThat(WebListener.ofPayara(domain, "server")).isEqualTo(new WebListener(scheme, "127.0.0.2", port));
        assertThatThrownBy(() -> WebListener.ofPayara(domain, "other")).hasMessageContaining("no enabled network listener");
    }

    @ParameterizedTest
    @CsvSource({"true, http, 8180", "false, https, 8543"})
    void wildFlyUsesHttpIfItIsEnabled(boolean enabled, String scheme, int port) throws IOException {
        Path standalone = Files.writeString(dir.resolve("standalone.xml"), """
                <server xmlns="urn:jboss:domain:20.0">
                  <subsystem xmlns="urn:jboss:domain:undertow:14.0"><server>
                    <https-listener socket-binding="tls"/><http-listener socket-binding="http" enabled="%s"/></server></subsystem>
                  <interfaces><interface name="public"><inet-address value="${not.set,env.NOT_SET:127.0.0.2}"/></interface></interfaces>
                  <socket-binding-group default-interface="public" port-offset="${not.set:100}">
                    <socket-binding name="http" port="8080"/><socket-binding name="tls" port="${not.set:${not.set:8443}}"/>
                  </socket-binding-group>
                </server>""".formatted(enabled));
        assertThat(WebListener.ofWildFly(standalone)).contains(new WebListener(scheme, "127.0.0.2", port));
    }
}
