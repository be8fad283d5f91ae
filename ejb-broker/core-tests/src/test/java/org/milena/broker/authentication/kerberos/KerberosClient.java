package org.milena.broker.authentication.kerberos;

import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;

/** Kafka's Java client in a JVM of its own, since krb5.conf is JVM-wide. It prints the outcome of each login, and keeps its connections open. */
final class KerberosClient {

    private KerberosClient() {
    }

    /** @param args the bootstrap address, the principal and the keytab of each login */
    public static void main(String[] args) throws Exception {
        for (int i = 0; i < args.length; i += 3) {
            Admin admin = Admin.create(Map.of("bootstrap.servers", args[i], "security.protocol", "SASL_PLAINTEXT",
                    "sasl.kerberos.service.name", "kafka", "sasl.jaas.config", "com.sun.security.auth.module.Krb5LoginModule required "
                            + "useKeyTab=true storeKey=true principal=\"" + args[i + 1] + "\" keyTab=\"" + args[i + 2] + "\";"));
            try {
                admin.describeCluster().clusterId().get();
                System.out.println("logged in");
            } catch (ExecutionException e) {
                System.out.println(e.getCause().getMessage());
                admin.close();
            }
        }
        System.in.read();
        System.exit(0);
    }
}
