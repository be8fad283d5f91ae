package org.milena.broker.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.config.ConfigException;
import org.junit.jupiter.api.Test;
import org.milena.broker.access.SingleSignOnRules.Identity;
import org.milena.broker.api.access.LoginRefusedException;
import org.milena.broker.api.access.Role;
import org.milena.broker.config.BrokerConfig;

/** Tests single sign-on through a reverse proxy: which requests' headers are trusted, and how groups map to roles. */
class SingleSignOnRulesTest {

    private static final String PROXY = "10.1.2.3";

    private static SingleSignOnRules companyLogin(String... overrides) {
        Map<String, String> config = new HashMap<>(Map.of("milena.login.user.header", "X-User", "milena.login.groups.header", "X-Groups",
                "milena.login.proxies", "10.1.0.0/16, 2001:db8::/33", "milena.login.roles", "ops:operator, cn=admins:Administrator,staff:viewer"));
        for (int i = 0; i < overrides.length; i += 2) {
            config.put(overrides[i], overrides[i + 1]);
        }
        return SingleSignOnRules.of(BrokerConfig.of(config));
    }

    private static Optional<Identity> identify(SingleSignOnRules login, String address, Map<String, List<String>> headers)
            throws LoginRefusedException {
        return login.identify(name -> headers.getOrDefault(name, List.of()), address);
    }

    @Test
    void headersAreTrustedOnlyFromTheProxy() throws Exception {
        Map<String, List<String>> headers = Map.of("X-User", List.of(" anna "), "X-Groups", List.of("staff, ops,", "night"));
        Identity anna = new Identity("anna", Set.of("staff", "ops", "night"));
        for (String trusted : List.of(PROXY, "::ffff:10.1.255.255", "2001:db8:7fff::1%eth0")) {
            assertThat(identify(companyLogin(), trusted, headers)).as(trusted).contains(anna);
        }
        for (String other : List.of("10.2.0.0", "11.1.2.3", "2001:db8:8000::1", "::1", "localhost", "")) {
            assertThat(identify(companyLogin(), other, headers)).as(other).isEmpty();
        }
        assertThat(identify(companyLogin(), null, headers)).isEmpty();
        assertThat(identify(companyLogin(), PROXY, Map.of("X-Groups", List.of("ops")))).as("no user header").isEmpty();
        assertThat(SingleSignOnRules.of(BrokerConfig.of(Map.of())).identify(name -> List.of("anna"), PROXY)).as("by default").isEmpty();
    }

    /**
     * A repeated user header may contain a value that the client sent. A forwarding header that names the peer means that the peer address may
     * have been taken from that header.
     */
    @Test
    void headersThatMayBeForgedAreRefused() {
        assertThatThrownBy(() -> identify(companyLogin(), PROXY, Map.of("X-User", List.of("admin", "anna"))))
                .isInstanceOf(LoginRefusedException.class).hasMessageContaining("Configure the proxy to replace the header that the client sends");
        for (Map.Entry<String, String> forged : Map.of("X-Forwarded-For", PROXY + ", 192.0.2.1", "Forwarded", "for=" + PROXY + ";proto=http",
                "Proxy-ip", PROXY).entrySet()) {
            assertThatThrownBy(() -> identify(companyLogin(), PROXY,
                    Map.of("X-User", List.of("admin"), forged.getKey(), List.of(forged.getValue()))))
                    .as(forged.getKey()).isInstanceOf(LoginRefusedException.class).hasMessageContaining("Turn off proxy-address-forwarding");
        }
    }

    private static Optional<Identity> identifyForwarded(String peer, String header, String value) throws LoginRefusedException {
        return identify(companyLogin(), peer, Map.of("X-User", List.of("anna"), header, List.of(value)));
    }

    @Test
    void everySpellingOfThePeerInAForwardingHeaderIsRefused() {
        Map<String, List<String>> spellings = Map.of(
                PROXY, List.of("::ffff:10.1.2.3", "::FFFF:a01:203", "0:0:0:0:0:ffff:0a01:0203", "[::ffff:10.1.2.3]:443", "10.1.2.3:443", "10.01.2.3"),
                "2001:db8:0:0:0:0:0:1", List.of("2001:DB8::1", "[2001:db8::1]", "[2001:db8::1]:_port", "2001:db8::1%eth0", "[2001:db8::1%25eth0]:1",
                        "2001:db8::0.0.0.1"));
        spellings.forEach((peer, variants) -> variants.forEach(spelling -> Map.of("X-Forwarded-For", spelling + " , 192.0.2.1",
                "Proxy-ip", spelling, "Forwarded", "for=192.0.2.1, proto=http;For=\"" + spelling + "\"").forEach((header, value) ->
                        assertThatThrownBy(() -> identifyForwarded(peer, header, value), "%s: %s", header, value)
                                .isInstanceOf(LoginRefusedException.class))));
        assertThatThrownBy(() -> identifyForwarded(PROXY, "Forwarded", "for=proxy.invalid")).isInstanceOf(LoginRefusedException.class);
    }

    @Test
    void forwardingHeadersThatNameOtherClientsAreAccepted() throws Exception {
        for (String value : List.of("10.1.2.30, 110.1.2.3:80", "unknown", "client.invalid", "")) {
            assertThat(identifyForwarded(PROXY, "X-Forwarded-For", value)).as(value).isPresent();
        }
        for (String value : List.of("for=192.0.2.1;by=" + PROXY, "for=\"[2001:db8::1]:80\"", "for=unknown, for=_hidden")) {
            assertThat(identifyForwarded(PROXY, "Forwarded", value)).as(value).isPresent();
        }
    }

    @Test
    void aRangeOfProxiesMayBeWrittenAsMappedAddresses() throws Exception {
        SingleSignOnRules login = companyLogin("milena.login.proxies", "::ffff:10.1.0.0/112");
        assertThat(identify(login, PROXY, Map.of("X-User", List.of("anna")))).isPresent();
        assertThat(identify(login, "10.2.0.1", Map.of("X-User", List.of("anna")))).isEmpty();
    }

    /** The three values are UTF-8 bytes read as one character each, the same bytes with sign extension, and text that needs no decoding. */
    @Test
    void headersAreUtf8() throws Exception {
        for (String value : List.of("JÃ¼rgen", "J\uffc3\uffbcrgen", "Jürgen")) {
            assertThat(identify(companyLogin(), PROXY, Map.of("X-User", List.of(value)))).contains(new Identity("Jürgen", Set.of()));
        }
        assertThat(identify(companyLogin(), PROXY, Map.of("X-User", List.of("김"), "X-Groups", List.of("PrÃ¼fer, ê¹\u0080"))))
                .contains(new Identity("김", Set.of("Prüfer", "김")));
        assertThat(companyLogin("milena.login.roles", "PrÃ¼fer:reader").roleOfGroups("김", Set.of("Prüfer"))).isEqualTo(Role.READER);
    }

    @Test
    void aUserGetsTheHighestRoleOfItsGroups() throws Exception {
        assertThat(companyLogin().roleOfGroups("anna", Set.of("staff", "ops", "night"))).isEqualTo(Role.OPERATOR);
        assertThat(companyLogin().roleOfGroups("anna", Set.of("staff", "cn=admins"))).isEqualTo(Role.ADMINISTRATOR);
        assertThat(companyLogin("milena.login.roles", "*:viewer").roleOfGroups("anna", Set.of())).isEqualTo(Role.VIEWER);
        assertThatThrownBy(() -> companyLogin().roleOfGroups("anna", Set.of("night"))).hasMessage("None of the groups of anna is mapped to a role. "
                + "An administrator can map groups to roles in milena.login.roles");
    }

    @Test
    void anInvalidConfigIsRejected() {
        assertThatThrownBy(() -> companyLogin("milena.login.proxies", "proxy.example.org")).isInstanceOf(ConfigException.class)
                .hasMessage("Invalid value proxy.example.org for configuration milena.login.proxies: It must be an IP address, or a CIDR range such "
                        + "as 10.1.0.0/16");
        for (String range : List.of("10.1.0.0/33", "10.1.0.0/", "10.1.0.0/x")) {
            assertThatThrownBy(() -> companyLogin("milena.login.proxies", range)).as(range).isInstanceOf(ConfigException.class);
        }
        assertThatThrownBy(() -> companyLogin("milena.login.roles", "ops:boss"))
                .hasMessageContaining("with a role of viewer, reader, operator or administrator");
        assertThatThrownBy(() -> companyLogin("milena.login.roles", "")).hasMessageContaining("It also requires milena.login.proxies");
    }
}
