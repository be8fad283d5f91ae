package org.milena.client.security;

import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import javax.net.ssl.SSLException;

/** Explains why a new connection failed, in terms of the client's configuration. */
public final class SetupFailures {

    private static final int TLS_ALERT_RECORD = 0x1503;

    private SetupFailures() {
    }

    /** Fails if the size of the first response is really the start of a TLS alert. */
    public static void checkNotTls(Object broker, int size) throws HandshakeException {
        if (size >>> Short.SIZE == TLS_ALERT_RECORD) {
            throw new HandshakeException(broker + " expects TLS, but this client sent plaintext. Set security.protocol to SSL or SASL_SSL");
        }
    }

    /** Returns null if the failure may be transient. */
    public static HandshakeException ofTls(Object broker, Exception failure) {
        String remedy = failure instanceof SSLException ? remedy(failure) : null;
        return remedy == null ? null
                : new HandshakeException("TLS with " + broker + " failed: " + remedy + " (" + failure.getMessage() + ")", failure);
    }

    private static String remedy(Throwable failure) {
        String message = String.valueOf(failure.getMessage());
        if (causedBy(failure, CertificateExpiredException.class) || causedBy(failure, CertificateNotYetValidException.class)) {
            return "its certificate has expired or is not valid yet. Renew it, or correct the clock";
        }
        if (message.contains("No subject alternative") || message.contains("No name matching")) {
            return "its certificate is not valid for this host name. Connect by a name in the certificate, also in advertised.listeners";
        }
        if (causedBy(failure, CertificateException.class)) {
            return "its certificate is not trusted. Add the issuer's certificate to ssl.truststore.location";
        }
        if (message.matches(".*fatal alert: (\\w*certificate\\w*|unknown_ca).*")) {
            return "it requires a client certificate that it trusts. Check ssl.keystore.location";
        }
        if (message.matches(".*fatal alert: (protocol_version|handshake_failure).*")) {
            return "it rejected the handshake. Check ssl.enabled.protocols and ssl.cipher.suites, and whether it requires a client certificate";
        }
        return message.matches("(?i).*unrecognized (SSL message|record).*")
                ? "the listener does not use TLS. Set security.protocol to PLAINTEXT or SASL_PLAINTEXT" : null;
    }

    private static boolean causedBy(Throwable failure, Class<?> type) {
        return failure != null && (type.isInstance(failure) || causedBy(failure.getCause(), type));
    }

    /**
     * A broker closes the connection without a response if the protocols differ, but also when it stops. So this is only a hint.
     *
     * @param tls       null without TLS
     * @param responses how many the connection has received; ApiVersions is served without a login
     */
    public static String hint(SecurityConfig config, TlsChannel tls, long responses) {
        if (responses > 0) {
            return responses == 1 && !config.usesSasl()
                    ? ". If the listener requires a login, set security.protocol to SASL_SSL or SASL_PLAINTEXT" : "";
        }
        if (tls == null) {
            return ". If the listener uses TLS, set security.protocol to SSL or SASL_SSL";
        }
        return tls.isEstablished() ? ". If the listener requires a client certificate, check ssl.keystore.location"
                : ". If the listener does not use TLS, set security.protocol to PLAINTEXT or SASL_PLAINTEXT";
    }
}
