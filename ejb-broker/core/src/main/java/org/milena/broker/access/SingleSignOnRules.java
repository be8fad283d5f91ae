package org.milena.broker.access;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.kafka.common.config.ConfigException;
import org.milena.broker.api.access.LoginRefusedException;
import org.milena.broker.api.access.Role;
import org.milena.broker.config.BrokerConfig;
import org.milena.broker.text.Utf8;

/**
 * The configured rules for single sign-on: which reverse proxies may name a user, and which role each of a user's groups grants. The role mapping
 * applies to logins through a proxy and through an OIDC provider.
 *
 * <p>A proxy authenticates users against the company's directory, and passes the user name and the groups in HTTP headers. The headers are trusted
 * only if the request comes from a configured proxy address, because any client can set a header.
 */
final class SingleSignOnRules {

    static final String USER_HEADER = "milena.login.user.header";
    static final String GROUPS_HEADER = "milena.login.groups.header";
    static final String PROXIES = "milena.login.proxies";
    static final String ROLES = "milena.login.roles";

    /** The group name in a role mapping that matches every user. */
    private static final String ANY_GROUP = "*";

    private final String userHeader;
    private final String groupsHeader;
    private final List<AddressRange> proxies;
    private final Map<String, Role> roles;

    private SingleSignOnRules(String userHeader, String groupsHeader, List<AddressRange> proxies, Map<String, Role> roles) {
        this.userHeader = userHeader;
        this.groupsHeader = groupsHeader;
        this.proxies = proxies;
        this.roles = roles;
    }

    /** @throws ConfigException if a config is invalid; the message names the key, the value and the allowed values */
    static SingleSignOnRules of(BrokerConfig config) {
        String header = config.text(USER_HEADER);
        List<AddressRange> proxies = config.list(PROXIES).stream().map(text -> AddressRange.parse(text).orElseThrow(() -> new ConfigException(PROXIES,
                text, "It must be an IP address, or a CIDR range such as 10.1.0.0/16"))).toList();
        Map<String, Role> roles = parseRoleMappings(config.list(ROLES));
        if (header != null && (proxies.isEmpty() || roles.isEmpty())) {
            throw new ConfigException(USER_HEADER, header, "It also requires " + PROXIES + " and " + ROLES);
        }
        return new SingleSignOnRules(header, config.text(GROUPS_HEADER), proxies, roles);
    }

    private static Map<String, Role> parseRoleMappings(List<String> mappings) {
        Map<String, Role> roles = new HashMap<>();
        for (String text : mappings) {
            int colon = text.lastIndexOf(':');
            Optional<Role> role = Stream.of(Role.values()).filter(each -> each != Role.NONE)
                    .filter(each -> each.name().equalsIgnoreCase(text.substring(colon + 1).trim())).findFirst();
            if (colon < 1 || role.isEmpty()) {
                throw new ConfigException(ROLES, text, "It must be group:role, with a role of viewer, reader, operator or administrator");
            }
            roles.put(text.substring(0, colon).trim(), role.get());
        }
        return roles;
    }

    /** The user that a proxy has authenticated. */
    record Identity(String name, Set<String> groups) {
    }

    /**
     * Returns the user that a trusted proxy names in the headers of a request.
     *
     * @param headers returns all values of the named header
     * @param address the peer address that the application server reports for the request
     * @return empty if proxy login is not configured, the request is not from a trusted proxy, or it has no user header
     * @throws LoginRefusedException if the user header is repeated, or if the address may have been taken from a forwarding header
     */
    Optional<Identity> identify(Function<String, List<String>> headers, String address) throws LoginRefusedException {
        if (userHeader == null || address == null || proxies.stream().noneMatch(range -> range.contains(address))) {
            return Optional.empty();
        }
        List<String> names = headers.apply(userHeader);
        if (names.isEmpty()) {
            return Optional.empty();
        }
        if (names.size() > 1) {
            throw refused("The request has more than one " + userHeader + " header. Configure the proxy to replace the header that the client sends");
        }
        if (ForwardedHeaders.mayHaveSet(headers, address)) {
            throw refused("The address " + address + " cannot be trusted, because the application server may have taken it from a request header. "
                    + "Turn off proxy-address-forwarding, or configure the proxy to omit X-Forwarded-For for its own address");
        }
        Set<String> groups = new HashSet<>();
        if (groupsHeader != null) {
            headers.apply(groupsHeader).forEach(value -> Stream.of(Utf8.ofHeader(value).split(",")).map(String::trim)
                    .filter(group -> !group.isEmpty()).forEach(groups::add));
        }
        return Optional.of(new Identity(Utf8.ofHeader(names.get(0)).trim(), groups));
    }

    /**
     * Returns the highest role that any of the groups is mapped to. Earlier releases decoded the groups header as Latin-1, and existing mappings may
     * use the resulting garbled group names, so that spelling matches too.
     *
     * @param userName used only in the error message
     * @throws LoginRefusedException if no group is mapped to a role
     */
    Role roleOfGroups(String userName, Collection<String> groups) throws LoginRefusedException {
        return Stream.concat(groups.stream().flatMap(group -> Stream.of(group, Utf8.asLatin1(group))), Stream.of(ANY_GROUP))
                .map(roles::get).filter(role -> role != null).max(Role::compareTo)
                .orElseThrow(() -> refused("None of the groups of " + userName + " is mapped to a role. An administrator can map groups "
                        + "to roles in " + ROLES));
    }

    private static LoginRefusedException refused(String message) {
        return new LoginRefusedException(message, java.time.Duration.ZERO);
    }
}
