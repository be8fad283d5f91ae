package org.milena.broker.access;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.apache.kafka.common.security.scram.internals.ScramFormatter;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;
import org.milena.broker.api.access.Role;
import org.milena.broker.api.access.Users;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.authentication.Login;
import org.milena.broker.authentication.Mechanism;
import org.milena.broker.authentication.Step;
import org.milena.broker.cluster.TestGate;
import org.milena.broker.config.BrokerConfig;
import org.milena.broker.handler.audit.AuditLog;

/** One broker's users and mechanisms without a network. Everything runs on the calling thread. */
final class LoginFixture {

    static final Caller ADMIN = new Caller("admin", Caller.Origin.REST, null);
    static final String HERE = "192.0.2.1";
    static final String THERE = "192.0.2.2";
    static final String NONCE = "client-nonce";

    final ManualClock clock = new ManualClock();
    final FaultyAccessStore store;
    final UserDirectory users;
    final ScramCredentials credentials;
    /** The tasks that were given to the hashing pool. */
    int hashes;
    final TestGate features = new TestGate();
    private final PasswordMechanisms mechanisms;

    LoginFixture(FaultyAccessStore store) {
        this.store = store;
        Passwords passwords = new Passwords(Passwords.GENERATED_ITERATIONS + 1);
        users = new UserDirectory(store, clock, new AuditLog(), SingleSignOnRules.of(BrokerConfig.of(Map.of("milena.login.roles", "ops:operator"))),
                passwords, features, Runnable::run, name -> { });
        credentials = new ScramCredentials(users.accounts(), users.changes(), name -> { });
        mechanisms = new PasswordMechanisms(store, users, passwords, task -> {
            hashes++;
            task.run();
        });
    }

    LoginFixture() {
        this(FaultyAccessStore.withAdministrator("admin"));
    }

    void create(String name, Role role, String password) {
        users.update(ADMIN, new Users.Update(name, role, null, null, password), null);
    }

    Mechanism.Exchange begin(String mechanism, String address, boolean encrypted) throws Exception {
        var config = BrokerConfig.of(Map.of()).listenerConfigs().iterator().next().forMechanism(mechanism);
        return (mechanism.equals("PLAIN") ? mechanisms.plain(config) : mechanisms.scram(mechanism, config))
                .begin(new Mechanism.Client(InetAddress.getByName(address), encrypted));
    }

    static Step send(Mechanism.Exchange exchange, String message) {
        return exchange.evaluate(message.getBytes(StandardCharsets.UTF_8)).toCompletableFuture().join();
    }

    Step login(String mechanism, String name, String password) throws Exception {
        return login(mechanism, name, password, HERE);
    }

    Step login(String mechanism, String name, String password, String address) throws Exception {
        return mechanism.equals("PLAIN") ? send(begin(mechanism, address, true), "\0" + name + "\0" + password)
                : scram(mechanism, name, password, address, nonce -> "c=biws,r=" + nonce);
    }

    /**
     * Computes the proof with Kafka's code, and checks the server's signature.
     *
     * @param withoutProof builds the final message from the combined nonce
     */
    Step scram(String mechanism, String name, String password, String address, UnaryOperator<String> withoutProof) throws Exception {
        Mechanism.Exchange exchange = begin(mechanism, address, false);
        String first = "n=" + ScramFormatter.saslName(name) + ",r=" + NONCE;
        String challenge = text(((Step.Challenge) send(exchange, "n,," + first)).token());
        String[] fields = Stream.of(challenge.split(",")).map(field -> field.substring(2)).toArray(String[]::new);
        ScramFormatter kafka = new ScramFormatter(ScramMechanism.forMechanismName(mechanism));
        byte[] salted = kafka.saltedPassword(password, Base64.getDecoder().decode(fields[1]), Integer.parseInt(fields[2]));
        String last = withoutProof.apply(fields[0]);
        byte[] authMessage = ScramFormatter.toBytes(ScramFormatter.authMessage(first, challenge, last));
        byte[] clientKey = kafka.clientKey(salted);
        Step step = send(exchange, last + ",p=" + ScramKeys.base64(ScramFormatter.xor(clientKey, kafka.hmac(kafka.hash(clientKey), authMessage))));
        if (step instanceof Step.Success success) {
            assertThat(text(success.token())).isEqualTo("v=" + ScramKeys.base64(kafka.hmac(kafka.serverKey(salted), authMessage)));
        }
        return step;
    }

    /** The mechanisms that accept the password. */
    List<String> accepting(String name, String password) throws Exception {
        List<String> accepting = new ArrayList<>();
        for (String mechanism : List.of("SCRAM-SHA-256", "SCRAM-SHA-512", "PLAIN")) {
            clock.advance(Duration.ofMillis(LoginThrottle.MAX_BACKOFF_MS));
            if (login(mechanism, name, password) instanceof Step.Success) {
                accepting.add(mechanism);
            }
        }
        return accepting;
    }

    static Login loginOf(Step step) {
        assertThat(step).isInstanceOf(Step.Success.class);
        return ((Step.Success) step).login();
    }

    static String refusalOf(Step step) {
        assertThat(step).isInstanceOf(Step.Refusal.class);
        return ((Step.Refusal) step).message();
    }

    static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.UTF_8);
    }
}
