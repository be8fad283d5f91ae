package org.milena.broker.network.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.milena.broker.network.peer.TwoBrokers.CALLED;
import static org.milena.broker.network.peer.TwoBrokers.CALLER;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.logging.Level;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import org.apache.kafka.common.errors.NetworkException;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.HeartbeatResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.milena.broker.handler.RequestContext;
import org.milena.broker.handler.member.MembershipHandshake;
import org.milena.broker.metadata.BrokerSecurity;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.metadata.MetadataImage.Address;
import org.milena.broker.metadata.MetadataImage.BrokerImage;
import org.milena.broker.network.tls.TlsProvider;
import org.milena.broker.testing.Logged;
import org.milena.broker.testing.Wiretap;
import org.milena.protocol.message.ProveMembershipRequestData;
import org.milena.protocol.message.ProveMembershipResponseData;
import org.milena.testing.Wait;

/** The choice between TLS and plaintext, the pinned certificate, and the proof on top of it. */
@Timeout(120)
class InterBrokerTlsTest {

    private static final BrokerImage THIRD_WITH_TLS = new BrokerImage(3, List.of(new Address("SSL", "127.0.0.1", 1)), null, 1,
            new BrokerSecurity("00", "SSL", true, false));

    private static CompletableFuture<ApiMessage> send(TwoBrokers brokers) {
        return brokers.peers.send(CALLED, ApiKeys.HEARTBEAT, (short) 4, new HeartbeatRequestData().setGroupId("a-private-name").setMemberId("m"));
    }

    private static RequestContext exchange(TwoBrokers brokers) throws Exception {
        CompletableFuture<ApiMessage> response = send(brokers);
        RequestContext request = brokers.received.take();
        request.reply(new HeartbeatResponseData());
        response.get();
        return request;
    }

    @Test
    void eachKeyHasAValidCertificateOfItsOwn() throws Exception {
        BrokerKey key = new BrokerKey();
        key.certificate().verify(key.certificate().getPublicKey());
        key.certificate().checkValidity();
        assertThat(key.fingerprint()).hasSize(64).isNotEqualTo(new BrokerKey().fingerprint());
    }

    @ParameterizedTest
    @EnumSource
    void onlyTheRegisteredKeyIsAccepted(TlsProvider provider) throws Exception {
        try (TwoBrokers brokers = new TwoBrokers(provider); Wiretap tap = new Wiretap(brokers.tlsPort());
             Logged log = new Logged(Peer.class.getName())) {
            brokers.register(tap.port(), new BrokerSecurity(new BrokerKey().fingerprint(), "INTERNAL", true, false));
            assertThatThrownBy(send(brokers)::get).hasCauseInstanceOf(NetworkException.class).hasMessageContaining("TLS handshake failed");
            Wait.until("the warning", () -> log.messages().stream().anyMatch(line -> line.contains("does not have the key that the "
                    + "broker registered")));
            assertThat(brokers.received).isEmpty();

            brokers.register(tap.port(), brokers.security(true));
            RequestContext request = exchange(brokers);
            assertThat(request.member()).isEqualTo(CALLER);
            assertThat(request.isEncrypted()).isTrue();
            assertThat(brokers.peers.encryption()).isEqualTo(Map.of(CALLED, true));
            assertThat(log.messages()).contains("The connections to broker 2 are encrypted");
            assertThat(List.of("a-private-name", "milena-broker", TwoBrokers.CLUSTER)).noneMatch(tap::hasSeen);
            assertThat(tap.hasSeen(InterBrokerTls.SERVER_NAME)).isTrue();
        }
    }

    @Test
    void aFailedHandshakeDoesNotLeadToPlaintext() throws Exception {
        try (TwoBrokers brokers = new TwoBrokers(TlsProvider.JDK); Wiretap tap = new Wiretap(brokers.plainPort())) {
            brokers.register(tap.port(), brokers.security(true));
            for (int attempt = 0; attempt < 3; attempt++) {
                assertThatThrownBy(send(brokers)::get).hasCauseInstanceOf(NetworkException.class);
            }
            assertThat(tap.hasSeen("milena-broker")).isFalse();
        }
    }

    @Test
    void aProofFromAPlaintextConnectionIsNotValidOnAnEncryptedOne() throws Exception {
        try (TwoBrokers brokers = new TwoBrokers(TlsProvider.JDK)) {
            assertThat(proveOverTls(brokers, null)).isEqualTo(Errors.CLUSTER_AUTHORIZATION_FAILED);
            assertThat(proveOverTls(brokers, new BrokerKey().fingerprint())).isEqualTo(Errors.CLUSTER_AUTHORIZATION_FAILED);
            assertThat(proveOverTls(brokers, brokers.calledTls.fingerprint())).isEqualTo(Errors.NONE);
        }
    }

    /** Sends the proof that a broker would compute for a connection with this key. */
    private static Errors proveOverTls(TwoBrokers brokers, String key) throws Exception {
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(null, new TrustManager[] {new PinnedCertificate(brokers.calledTls.fingerprint())}, null);
        try (Socket socket = tls.getSocketFactory().createSocket("127.0.0.1", brokers.tlsPort())) {
            byte[] challenge = MembershipHandshake.newChallenge();
            MembershipHandshake meeting = new MembershipHandshake(TwoBrokers.CLUSTER, CALLER, CALLED, challenge,
                    call(socket, new ProveMembershipRequestData().setCaller(CALLER).setChallenge(challenge)).challenge(), key);
            return Errors.forCode(call(socket, new ProveMembershipRequestData().setCaller(CALLER)
                    .setProof(meeting.proof(MembershipHandshake.Side.CALLER, TwoBrokers.SECRET))).errorCode());
        }
    }

    private static ProveMembershipResponseData call(Socket socket, ProveMembershipRequestData request) throws IOException {
        Call<ApiMessage> call = Call.of((short) 0, request, 0);
        socket.getOutputStream().write(call.frame().array());
        DataInputStream in = new DataInputStream(socket.getInputStream());
        call.handleResponse(ByteBuffer.wrap(in.readNBytes(in.readInt())));
        return (ProveMembershipResponseData) call.response().join();
    }

    @Test
    void duringARotationTheCallerUsesTheSecretThatTheOtherBrokerHas() throws Exception {
        byte[] other = MembershipHandshake.newChallenge();
        try (TwoBrokers brokers = new TwoBrokers(TlsProvider.JDK, List.of(other, TwoBrokers.SECRET))) {
            assertThat(exchange(brokers).member()).isEqualTo(CALLER);
        }
        try (TwoBrokers brokers = new TwoBrokers(TlsProvider.JDK, List.of(other))) {
            assertThatThrownBy(send(brokers)::get).hasMessageContaining("failed to authenticate");
        }
    }

    @Test
    void aBrokerThatRequiresTlsRefusesAProofInPlaintext() throws Exception {
        try (TwoBrokers brokers = new TwoBrokers(TlsProvider.JDK)) {
            brokers.acceptsPlaintext = false;
            brokers.register(brokers.plainPort(), brokers.security(false));
            assertThatThrownBy(send(brokers)::get).hasMessageContaining("CLUSTER_AUTHORIZATION_FAILED");
            assertThat(brokers.received).isEmpty();
        }
    }

    @Test
    void plaintextConnectionsFinishTheirRequestsAndAreReplacedWhenAnyBrokerRequiresTls() throws Exception {
        try (TwoBrokers brokers = new TwoBrokers(TlsProvider.JDK)) {
            brokers.register(brokers.plainPort(), brokers.security(false));
            CompletableFuture<ApiMessage> pending = send(brokers);
            RequestContext plaintext = brokers.received.take();
            assertThat(brokers.peers.encryption()).isEqualTo(Map.of(CALLED, false));

            brokers.register(brokers.tlsPort(), brokers.security(false), THIRD_WITH_TLS);
            assertThat(exchange(brokers).isEncrypted()).isTrue();
            plaintext.reply(new HeartbeatResponseData());
            pending.get();
            Wait.until("only the encrypted connection is left",
                    () -> brokers.server.connectionCount() == 1 && brokers.peers.encryption().get(CALLED));
        }
    }

    @Test
    void anEarlierReleaseIsReachedInPlaintextWithAWarning() throws Exception {
        try (TwoBrokers brokers = new TwoBrokers(TlsProvider.JDK); Logged log = new Logged(Peer.class.getName())) {
            brokers.register(brokers.plainPort(), BrokerSecurity.NONE, THIRD_WITH_TLS);
            assertThat(exchange(brokers).isEncrypted()).isFalse();
            assertThat(log.messages()).singleElement().asString().contains("broker 2 are not encrypted, because it runs an earlier release");
            assertThat(log.levels()).containsExactly(Level.WARNING);
        }
    }

    @Test
    void aBrokerWithoutTheOwnInterBrokerListenerIsReachedAtItsOwn() {
        BrokerImage other = new BrokerImage(CALLED, List.of(new Address("EXTERNAL", "outside", 1), new Address("OLD", "old", 2),
                new Address("NEW", "new", 3)), null, 1, new BrokerSecurity("00", "NEW", false, true));
        MetadataImage image = new MetadataImage(1, "c", CALLED, List.of(other), Map.of(), Map.of(), Map.of(), Map.of());
        assertThat(Route.to(CALLED, new PeerClient.Settings(CALLER, "OLD", false, 1), image).address().host()).isEqualTo("old");
        assertThat(Route.to(CALLED, new PeerClient.Settings(CALLER, "OTHER", false, 1), image).address().host()).isEqualTo("new");
    }
}
