package org.milena.broker.authentication.kerberos;

import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import javax.security.sasl.Sasl;
import javax.security.sasl.SaslClient;
import org.milena.broker.authentication.Mechanism;
import org.milena.broker.authentication.Step;
import org.milena.broker.config.BrokerConfig;

/** Logs in from the ticket cache with each of the {@link #IDS}, and prints the principal. It has its own JVM, since krb5.conf is JVM-wide. */
final class AuthorizationIdClient {

    /** Names of a Windows account as librdkafka ends them, kafka-python's id, and another user's name. */
    static final List<String> IDS = List.of("alice@MILENA.TEST\0", "Alice@milena.test\0", "MILENA\\alice\0", "kafka@localhost", "admin");

    private AuthorizationIdClient() {
    }

    /** @param args the broker's principal and keytab */
    public static void main(String[] args) throws Exception {
        Mechanism mechanism = new GssapiMechanism(BrokerConfig.of(Map.of("listeners", "SASL_PLAINTEXT://127.0.0.1:0",
                "milena.kerberos.principal", args[0], "milena.kerberos.keytab", args[1])).listenerConfigs().get(0).forMechanism("GSSAPI"),
                Runnable::run);
        for (String id : IDS) {
            SaslClient client = Sasl.createSaslClient(new String[] {"GSSAPI"}, id, "kafka", "localhost", Map.of(Sasl.SERVER_AUTH, "true"), null);
            Mechanism.Exchange exchange = mechanism.begin(new Mechanism.Client(InetAddress.getLoopbackAddress(), false));
            Step step = new Step.Challenge(new byte[0]);
            while (step instanceof Step.Challenge challenge) {
                step = exchange.evaluate(client.evaluateChallenge(challenge.token())).toCompletableFuture().join();
            }
            System.out.println(step instanceof Step.Success success ? success.login().principal() : step);
        }
    }
}
