package org.milena.broker.service;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Locale;
import java.util.Optional;
import org.milena.broker.access.Grant;
import org.milena.broker.access.ServiceLogins;
import org.milena.broker.api.access.LoginRefusedException;
import org.milena.broker.api.access.Users;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.authorizer.Service;
import org.milena.broker.time.BrokerClock;

/** Verifies the Authorization header of a request to a service, and writes the signed header with which the console calls it for a user. */
record HttpLogins(Users users, ServiceLogins logins, BrokerClock clock) {

    private static final String CONSOLE_SCHEME = "Milena-Console";
    private static final long CONSOLE_LIFETIME_MS = 60_000;

    /**
     * An authenticated request.
     *
     * @param grant   null if the service calls itself on another server
     * @param address of the user; null if it is unknown
     */
    record Identity(Grant grant, Caller.Origin origin, String address) {
    }

    String consoleHeader(Service service, Grant grant, String address) {
        String claims = String.join("\n", service.key(), Long.toString(clock.millis() + CONSOLE_LIFETIME_MS), address == null ? "" : address,
                grant.toString());
        String encoded = Base64.getUrlEncoder().withoutPadding().encodeToString(claims.getBytes(StandardCharsets.UTF_8));
        return CONSOLE_SCHEME + " " + encoded + "." + logins.sign(encoded);
    }

    /** Blocks while a password is hashed. */
    Identity authenticate(Service service, String header, String address) {
        String[] parts = header.strip().split("\\s+", 2);
        String value = parts.length == 2 ? parts[1] : "";
        if (parts[0].equalsIgnoreCase(CONSOLE_SCHEME)) {
            return ofConsole(service, value);
        }
        return switch (parts[0].toLowerCase(Locale.ROOT)) {
            case "basic" -> ofBasic(service, value, address);
            case "bearer" -> ofUser(null, value, address);
            default -> throw refused("Log in with Basic (user name and password) or Bearer (token)");
        };
    }

    private Identity ofConsole(Service service, String value) {
        String[] signed = value.split("\\.", 2);
        if (signed.length != 2 || !logins.isSigned(signed[0], signed[1])) {
            throw refused("The console's signature is not valid. The console and the service must belong to the same cluster");
        }
        String[] claims = new String(Base64.getUrlDecoder().decode(signed[0]), StandardCharsets.UTF_8).split("\n", 4);
        if (!claims[0].equals(service.key())) {
            throw refused("The console's signature is for another service");
        }
        if (clock.millis() > Long.parseLong(claims[1])) {
            throw refused("The console's signature has expired. Check that the clocks of the servers agree");
        }
        return new Identity(Grant.parse(claims[3]).orElseThrow(), Caller.Origin.CONSOLE, claims[2].isEmpty() ? null : claims[2]);
    }

    /** The login of a connector or query is refused, because it must not be able to start others. */
    private Identity ofBasic(Service service, String value, String address) {
        String[] pair = decode(value).map(text -> text.split(":", 2)).filter(split -> split.length == 2)
                .orElseThrow(() -> refused("Basic credentials must be name:password in Base64"));
        if (!ServiceLogins.isLoginName(pair[0])) {
            return ofUser(pair[0], pair[1], address);
        }
        if (!pair[0].equals(service.prefix()) || logins.verify(pair[0], pair[1]).isEmpty()) {
            throw refused("The user name or the password is wrong");
        }
        return new Identity(null, Caller.Origin.REST, address);
    }

    private Identity ofUser(String name, String secret, String address) {
        try {
            String user = users.loginClient(name, secret, address).name();
            return new Identity(logins.grantOf(user).orElseThrow(() -> refused("The user has been deleted")), Caller.Origin.REST, address);
        } catch (LoginRefusedException e) {
            throw ServiceException.unauthenticated(e.getMessage(), e.getWait().toMillis());
        }
    }

    /** Most clients send UTF-8, but some send ISO-8859-1. */
    private static Optional<String> decode(String base64) {
        try {
            byte[] bytes = Base64.getDecoder().decode(base64);
            String text = new String(bytes, StandardCharsets.UTF_8);
            return Optional.of(text.indexOf('\uFFFD') < 0 ? text : new String(bytes, StandardCharsets.ISO_8859_1));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private static ServiceException refused(String message) {
        return ServiceException.unauthenticated(message, 0);
    }
}
