package org.milena.client.security;

import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.PrivilegedActionException;
import java.security.PrivilegedExceptionAction;
import java.security.Provider;
import java.security.Security;
import java.util.HashMap;
import java.util.Map;
import javax.security.auth.Subject;
import javax.security.auth.kerberos.KerberosTicket;
import javax.security.auth.login.LoginException;
import javax.security.auth.spi.LoginModule;
import javax.security.sasl.Sasl;
import javax.security.sasl.SaslClient;
import javax.security.sasl.SaslClientFactory;
import javax.security.sasl.SaslException;

/**
 * GSSAPI (RFC 4752) with a keytab; the realm and its KDC come from the JVM's {@code krb5.conf}. The JDK's own classes are used directly, without a
 * JAAS configuration: WildFly hides the login module from deployments, and installs SASL providers of its own.
 */
final class Kerberos implements Mechanism {

    private static final String JDK_LOGIN_MODULE = "com.sun.security.auth.module.Krb5LoginModule";

    private final String principal;
    private final String keytab;
    private final String serviceName;
    private Subject subject;
    private long renewAtMillis;

    Kerberos(Map<String, String> config) {
        principal = config.get(SaslKeys.PRINCIPAL);
        keytab = config.get(SaslKeys.KEYTAB);
        serviceName = config.get(SaslKeys.SERVICE_NAME);
        SecurityConfig.check(principal != null && keytab != null && serviceName != null, "GSSAPI, the default of " + SaslKeys.MECHANISM + ", needs "
                + SaslKeys.SERVICE_NAME + ", and the options principal and keyTab in " + SaslKeys.JAAS);
        SecurityConfig.check(Files.isReadable(Path.of(keytab)), "The keytab " + keytab + " cannot be read");
    }

    @Override
    public String name() {
        return SaslKeys.GSSAPI;
    }

    @Override
    public Exchange begin(String host) {
        return new Exchange() {
            private SaslClient client;

            @Override
            public byte[] respond(byte[] challenge) throws HandshakeException {
                try {
                    return Subject.doAs(subject(), (PrivilegedExceptionAction<byte[]>) () -> step(challenge));
                } catch (PrivilegedActionException e) {
                    Throwable reason = e.getCause().getCause() == null ? e.getCause() : e.getCause().getCause();
                    throw new HandshakeException("Kerberos failed for service " + serviceName + "/" + host + ": " + reason.getMessage() + ". "
                            + remedy(), e.getCause());
                }
            }

            private byte[] step(byte[] challenge) throws SaslException, GeneralSecurityException {
                if (client == null) {
                    client = factory().createSaslClient(new String[] {name()}, null, serviceName, host, Map.of(Sasl.SERVER_AUTH, "true"), null);
                }
                if (client.isComplete()) {
                    client.dispose();
                    return null;
                }
                byte[] response = client.evaluateChallenge(challenge);
                return response == null ? new byte[0] : response;
            }
        };
    }

    private SaslClientFactory factory() throws GeneralSecurityException {
        Provider jdk = Security.getProvider("JdkSASL");
        if (jdk == null) {
            throw new GeneralSecurityException("this JVM lacks the module jdk.security.jgss");
        }
        return (SaslClientFactory) jdk.getService("SaslClientFactory", name()).newInstance(null);
    }

    /** Obtains a new ticket-granting ticket after three quarters of the last one's lifetime. */
    private Subject subject() throws HandshakeException {
        if (subject == null || System.currentTimeMillis() >= renewAtMillis) {
            Subject renewed = logIn();
            KerberosTicket ticket = renewed.getPrivateCredentials(KerberosTicket.class).iterator().next();
            long now = System.currentTimeMillis();
            renewAtMillis = now + (ticket.getEndTime().getTime() - now) / 4 * 3;
            subject = renewed;
        }
        return subject;
    }

    private Subject logIn() throws HandshakeException {
        try {
            LoginModule module = (LoginModule) ClassLoader.getPlatformClassLoader().loadClass(JDK_LOGIN_MODULE).getConstructor().newInstance();
            Subject renewed = new Subject();
            module.initialize(renewed, null, new HashMap<>(), Map.of("useKeyTab", "true", "doNotPrompt", "true", "keyTab", keytab,
                    "principal", principal));
            module.login();
            module.commit();
            return renewed;
        } catch (LoginException | ReflectiveOperationException e) {
            String reason = String.valueOf(e.getMessage()).strip();
            throw new HandshakeException("No Kerberos ticket for " + principal + ": " + reason + ". Check that " + keytab
                    + " has its current key, and that the JVM's krb5.conf names a reachable KDC", e);
        }
    }

    @Override
    public String remedy() {
        return "Check " + SaslKeys.SERVICE_NAME + ", the broker's advertised host name and the clocks, and that the broker accepts " + principal;
    }
}
