import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLSession;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.ssl.DefaultSslEngineFactory;
import org.apache.kafka.common.utils.Utils;

/**
 * Prepares one broker for security.sh: creates a SCRAM user and the ACLs, waits until the broker lists them all, and prints the TLS version and
 * cipher suite that a Java client negotiates with it.
 *
 * <p>Arguments: HOST:PORT, the file with a super user's client configs, the new user's name, and the number of ACLs. The new user's password is
 * read from standard input.
 */
public class SecuritySetup {

    private static final int ACLS_PER_REQUEST = 1_000;

    public static void main(String[] args) throws Exception {
        String address = args[0];
        Properties config = Utils.loadProps(args[1]);
        config.put(AdminClientConfig.BOOTSTRAP_SERVERS_CONFIG, address);
        String user = args[2];
        List<AclBinding> acls = acls(user, Integer.parseInt(args[3]));
        String password = new BufferedReader(new InputStreamReader(System.in)).readLine();
        try (Admin admin = Admin.create(config)) {
            ScramCredentialInfo scram = new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_512, 4_096);
            admin.alterUserScramCredentials(List.of(new UserScramCredentialUpsertion(user, scram, password))).all().get();
            for (int from = 0; from < acls.size(); from += ACLS_PER_REQUEST) {
                admin.createAcls(acls.subList(from, Math.min(from + ACLS_PER_REQUEST, acls.size()))).all().get();
            }
            awaitAcls(admin, acls.size());
        }
        System.out.println(negotiate(address, config));
    }

    /** Five ACLs let the user run the harness, whose topics begin with w and groups with g. The others are of 1,000 applications, four a topic. */
    private static List<AclBinding> acls(String user, int count) {
        List<AclBinding> acls = new ArrayList<>();
        for (AclOperation operation : List.of(AclOperation.CREATE, AclOperation.DELETE, AclOperation.WRITE, AclOperation.READ)) {
            acls.add(allow(user, operation, ResourceType.TOPIC, "w", PatternType.PREFIXED));
        }
        acls.add(allow(user, AclOperation.READ, ResourceType.GROUP, "g", PatternType.PREFIXED));
        for (int i = acls.size(); i < count; i++) {
            int topic = i / 4;
            acls.add(allow("service-" + i % 1_000, i % 4 == 0 ? AclOperation.WRITE : AclOperation.READ, ResourceType.TOPIC,
                    (char) ('a' + topic % 26) + "-topic-" + topic, topic % 5 == 0 ? PatternType.PREFIXED : PatternType.LITERAL));
        }
        return acls;
    }

    private static AclBinding allow(String user, AclOperation operation, ResourceType type, String name, PatternType pattern) {
        return new AclBinding(new ResourcePattern(type, name, pattern),
                new AccessControlEntry("User:" + user, "*", operation, AclPermissionType.ALLOW));
    }

    /** Kafka's controller responds before its broker has applied a change. */
    private static void awaitAcls(Admin admin, int count) throws Exception {
        long deadline = System.nanoTime() + TimeUnit.MINUTES.toNanos(1);
        for (int listed; (listed = admin.describeAcls(AclBindingFilter.ANY).values().get().size()) != count; ) {
            if (System.nanoTime() - deadline > 0) {
                throw new IllegalStateException("The broker lists " + listed + " ACLs instead of " + count);
            }
            Thread.sleep(200);
        }
    }

    private static String negotiate(String address, Properties config) throws IOException {
        try (DefaultSslEngineFactory factory = new DefaultSslEngineFactory()) {
            factory.configure(new AdminClientConfig(config).values());
            SSLSocketFactory sockets = factory.sslContext().getSocketFactory();
            try (SSLSocket socket = (SSLSocket) sockets.createSocket(Utils.getHost(address), Utils.getPort(address))) {
                socket.startHandshake();
                SSLSession session = socket.getSession();
                return session.getProtocol() + " with " + session.getCipherSuite();
            }
        }
    }
}
