package org.milena.broker.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.milena.broker.access.LoginFixture.ADMIN;
import static org.milena.broker.access.LoginFixture.HERE;
import static org.milena.broker.access.LoginFixture.NONCE;
import static org.milena.broker.access.LoginFixture.THERE;
import static org.milena.broker.access.LoginFixture.loginOf;
import static org.milena.broker.access.LoginFixture.refusalOf;
import static org.milena.broker.access.LoginFixture.send;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.milena.broker.api.access.LoginRefusedException;
import org.milena.broker.api.access.Role;
import org.milena.broker.api.access.User;
import org.milena.broker.authentication.Login;
import org.milena.broker.authentication.Mechanism;
import org.milena.broker.authentication.Step;
import org.milena.broker.authorizer.Principal;

/** PLAIN and SCRAM: the protocols, the throttle and revocation. */
class PasswordMechanismsTest {

    private static final String PASSWORD = "Köln 5 € 암호";
    private static final String SHA_512 = "SCRAM-SHA-512";

    private final LoginFixture broker = new LoginFixture();

    @ParameterizedTest
    @ValueSource(strings = {"PLAIN", "SCRAM-SHA-256", SHA_512})
    void anUnknownUserFailsLikeAWrongPassword(String mechanism) throws Exception {
        String name = "CN=Jürgen,OU=2C=2C:김" + "x".repeat(300);
        broker.create(name, Role.VIEWER, PASSWORD);
        Login login = loginOf(broker.login(mechanism, name, PASSWORD));
        assertThat(login.principal().getName()).isEqualTo(name);
        assertThat(login.source()).isEqualTo(Principal.Source.STORED_USER);
        assertThat(refusalOf(broker.login(mechanism, name, "a guess"))).isEqualTo(refusalOf(broker.login(mechanism, "eve", PASSWORD)))
                .isEqualTo(refusalOf(broker.login(mechanism, "admin", "has none")));
    }

    @Test
    void theFinalNonceIsTheCombinedOneOrThatOfOldLibrdkafka() throws Exception {
        broker.create("anna", Role.VIEWER, PASSWORD);
        loginOf(broker.scram(SHA_512, "anna", PASSWORD, HERE, nonce -> "c=biws,r=" + NONCE + nonce));
        for (UnaryOperator<String> wrong : List.<UnaryOperator<String>>of(nonce -> NONCE, nonce -> "x" + nonce, nonce -> nonce + "x")) {
            assertThat(refusalOf(broker.scram(SHA_512, "anna", PASSWORD, HERE, nonce -> "c=biws,r=" + wrong.apply(nonce)))).contains("nonce");
        }
        assertThat(refusalOf(broker.scram(SHA_512, "anna", PASSWORD, HERE, nonce -> "c=eSws,r=" + nonce))).contains("header");
    }

    @Test
    void malformedMessagesAreRefusedWithTheCause() throws Exception {
        Map<String, String> scram = Map.of("", "incomplete", "p=tls-unique,,n=a,r=b", "channel binding", "n,a=admin,n=a,r=b", "authorization id",
                "n,,n=a=b,r=c", "=3D", "n,,m=x,n=a,r=b", "attribute n", "n,,n=,r=b", "username", "n,,n=a,r=", "nonce",
                "n,,n=a,r=b,tokenauth=true", "delegation tokens", "n,,n=a,r=" + "b".repeat(9000), "longer than");
        for (Map.Entry<String, String> each : scram.entrySet()) {
            assertThat(refusalOf(send(broker.begin(SHA_512, HERE, true), each.getKey()))).contains(each.getValue());
        }
        assertThat(send(broker.begin(SHA_512, HERE, true), "y,a=a,n=a,r=b,other=1")).isInstanceOf(Step.Challenge.class);
        Map<String, String> plain = Map.of("a\0b", "three fields", "\0a\0b\0", "three fields", "admin\0a\0b", "authorization id",
                "\0\0b", "username", "\0a\0", "password");
        for (Map.Entry<String, String> each : plain.entrySet()) {
            assertThat(refusalOf(send(broker.begin("PLAIN", HERE, true), each.getKey()))).contains(each.getValue());
        }
        assertThat(refusalOf(broker.begin("PLAIN", HERE, true).evaluate(new byte[] {0, -1, 0, 1}).toCompletableFuture().join())).contains("UTF-8");
    }

    @Test
    void anInventedSaltIsTheSameOnAllBrokersOfOneClusterOnly() throws Exception {
        assertThat(saltAndIterations(broker, "eve")).isEqualTo(saltAndIterations(new LoginFixture(broker.store), "eve"))
                .isNotEqualTo(saltAndIterations(broker, "mallory")).isNotEqualTo(saltAndIterations(new LoginFixture(), "eve"));
    }

    private static String saltAndIterations(LoginFixture at, String name) throws Exception {
        return LoginFixture.text(((Step.Challenge) send(at.begin(SHA_512, HERE, true), "n,,n=" + name + ",r=b")).token()).split(",", 2)[1];
    }

    @Test
    void aTokenIsThePasswordOfItsOwnUserOverTlsUntilItEnds() throws Exception {
        broker.create("app", Role.NONE, null);
        Instant expiry = broker.clock.instant().plusSeconds(60);
        String token = broker.users.createToken(ADMIN, "app", "expiring", expiry);
        assertThat(refusalOf(send(broker.begin("PLAIN", HERE, false), "\0app\0" + token))).contains("only over TLS");
        refusalOf(broker.login("PLAIN", "admin", token));
        assertThatThrownBy(() -> broker.users.loginByToken(token, HERE)).hasMessageContaining("has no role");
        assertThat(broker.users.loginMethods(ADMIN, "app").mechanisms()).containsExactly("PLAIN", "OAUTHBEARER");
        Login expiring = loginOf(broker.login("PLAIN", "app", token));
        Login permanent = loginOf(broker.login("PLAIN", "app", broker.users.createToken(ADMIN, "app", "permanent", null)));
        assertThat(expiring.expiresAtMs()).isEqualTo(expiry.toEpochMilli());
        assertThat(expiring.revoked().getAsBoolean()).isFalse();
        broker.clock.advance(Duration.ofSeconds(60));
        assertThat(expiring.revoked().getAsBoolean()).isTrue();
        assertThat(permanent.revoked().getAsBoolean()).isFalse();
        broker.users.revokeToken(ADMIN, "app", "permanent");
        assertThat(permanent.revoked().getAsBoolean()).isTrue();
    }

    @Test
    void aLoginEndsWhenAnotherBrokerDeletesAndRecreatesTheUser() throws Exception {
        broker.create("app", Role.NONE, PASSWORD);
        Login login = loginOf(broker.login(SHA_512, "app", PASSWORD));
        LoginFixture other = new LoginFixture(broker.store);
        other.users.delete(ADMIN, "app");
        other.create("app", Role.NONE, PASSWORD);
        broker.users.accounts().reloadIfChanged();
        assertThat(login.revoked().getAsBoolean()).isTrue();
    }

    @ParameterizedTest
    @EnumSource(names = {"NONE", "VIEWER"})
    void aNewPasswordEndsTheLoginsOfAUserWithARoleOnly(Role role) throws Exception {
        broker.create("anna", role, PASSWORD);
        Login login = loginOf(broker.login("PLAIN", "anna", PASSWORD));
        broker.clock.advance(Duration.ofSeconds(1));
        broker.users.generatePassword(ADMIN, "anna", null);
        assertThat(login.revoked().getAsBoolean()).isEqualTo(role != Role.NONE);
        assertThat(broker.accepting("anna", PASSWORD)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"PLAIN", SHA_512})
    void guessingPausesAPersonAtThatAddressButNoApplication(String mechanism) throws Exception {
        broker.create("anna", Role.VIEWER, PASSWORD);
        String generated = broker.users.createApplicationUser(ADMIN, "app", null);
        for (String name : List.of("anna", "app", "eve")) {
            for (int i = 0; i < LoginThrottle.NAME_THRESHOLD; i++) {
                assertThat(refusalOf(broker.login(mechanism, name, "guess " + i))).contains("Invalid username or password");
            }
            assertThat(refusalOf(broker.login(mechanism, name, "one more"))).endsWith("Too many failed logins. Try again in 1 s");
        }
        int hashes = broker.hashes;
        refusalOf(broker.login(mechanism, "anna", PASSWORD));
        assertThat(broker.hashes).as("during a pause").isEqualTo(hashes);
        assertThatThrownBy(() -> broker.users.login("anna", PASSWORD, HERE)).hasMessageContaining("Too many failed logins");
        loginOf(broker.login(mechanism, "anna", PASSWORD, THERE));
        loginOf(broker.login(mechanism, "app", generated));
    }

    @Test
    void guessingAtManyNamesDoesNotPauseAUserWhoHasLoggedInFromThatAddress() {
        LoginThrottle throttle = new LoginThrottle(broker.clock);
        throttle.recordSuccess("anna", HERE);
        IntStream.range(0, 2 * LoginThrottle.ADDRESS_THRESHOLD).forEach(i -> throttle.recordKafkaFailure("misconfigured", HERE));
        assertThat(throttle.kafkaWaitMs("ben", HERE)).isZero();
        IntStream.range(0, LoginThrottle.ADDRESS_THRESHOLD).forEach(i -> throttle.recordKafkaFailure("name " + i, HERE));
        assertThat(throttle.kafkaWaitMs("ben", HERE)).isPositive();
        assertThat(throttle.kafkaWaitMs("anna", HERE)).isZero();
    }

    @Test
    void reconnectingApplicationsAreHashedOnce() throws Exception {
        String password = broker.users.createApplicationUser(ADMIN, "app", null);
        for (int i = 0; i < 10; i++) {
            loginOf(broker.login("PLAIN", "app", password));
        }
        assertThat(broker.hashes).isOne();
        assertThatThrownBy(() -> broker.users.login("app", password, HERE)).hasMessageContaining("has no role");
        assertThatThrownBy(() -> broker.users.createApplicationUser(ADMIN, "app", null)).hasMessageContaining("already exists");
    }

    @Test
    void addressesTakeTurnsAndTheBusiestGivesWay() {
        List<Runnable> pool = new ArrayList<>();
        List<String> order = new ArrayList<>();
        HashingQueue queue = new HashingQueue(pool::add, 4);
        List<CompletableFuture<Step>> results = Stream.of(HERE, HERE, HERE, HERE, THERE).map(address -> queue.submit(address, () -> {
            order.add(address);
            return new Step.Refusal("", "");
        }).toCompletableFuture()).toList();
        pool.forEach(Runnable::run);
        assertThat(order).containsExactly(HERE, THERE, HERE, HERE);
        assertThat(results).allMatch(CompletableFuture::isDone).extracting(CompletableFuture::isCompletedExceptionally)
                .containsExactly(false, false, false, true, false);
    }

    @Test
    void whatAnotherBrokerCreatesWorksAtOnceAndStillWhileTheDatabaseIsDown() throws Exception {
        ScheduledExecutorService threads = Executors.newScheduledThreadPool(1); // so that no wait can time out before its query
        try {
            LoginFixture other = new LoginFixture(broker.store);
            broker.users.catchUp().start(threads);
            for (String mechanism : List.of("PLAIN", SHA_512)) {
                loginOf(broker.login(mechanism, mechanism, other.users.createApplicationUser(ADMIN, mechanism, null)));
            }
            loginOf(broker.login("PLAIN", "admin", other.users.createToken(ADMIN, "admin", "new", null)));
            other.create("anna", Role.VIEWER, PASSWORD);
            assertThat(broker.users.login("anna", PASSWORD, HERE).name()).isEqualTo("anna");
            Mechanism.Exchange scram = broker.begin(SHA_512, HERE, true);
            broker.store.down = true;
            assertThat(send(scram, "n,,n=anna,r=b")).isInstanceOf(Step.Challenge.class);
            loginOf(broker.login("PLAIN", "anna", PASSWORD));
            refusalOf(broker.login("PLAIN", "eve", PASSWORD));
        } finally {
            threads.shutdownNow();
        }
    }

    @Test
    void anOidcLoginNeverTakesOverALocalUser() throws Exception {
        assertThat(broker.users.loginByOidc("urn:kim", Set.of("ops"), HERE))
                .isEqualTo(new User("urn:kim", Role.OPERATOR, List.of(), List.of(), true));
        assertThatThrownBy(() -> broker.users.loginByOidc("admin", Set.of("ops"), HERE)).isInstanceOf(LoginRefusedException.class);
        new LoginFixture(broker.store).create("anna", Role.VIEWER, null);
        assertThatThrownBy(() -> broker.users.loginByOidc("anna", Set.of("ops"), HERE)).isInstanceOf(LoginRefusedException.class);
    }
}
