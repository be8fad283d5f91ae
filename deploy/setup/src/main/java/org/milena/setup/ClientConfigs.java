package org.milena.setup;

import java.nio.file.Path;

/** The files with which {@code admin} connects from Java, kcat and curl. */
record ClientConfigs(String bootstrap, Path authorities, String mechanism) {

    static final String JAVA = "admin.properties";
    static final String KCAT = "admin-kcat.conf";
    static final String CURL = "admin-curl.conf";

    void putAll(Path directory, String password, FileChanges changes) {
        changes.put(directory.resolve(JAVA), java(password));
        changes.put(directory.resolve(KCAT), kcat(password));
        changes.put(directory.resolve(CURL), curl(password));
    }

    String java(String password) {
        String module = "org.apache.kafka.common.security." + (mechanism.equals("PLAIN") ? "plain.PlainLoginModule" : "scram.ScramLoginModule");
        return common() + "ssl.truststore.type=PEM\n" + BrokerProperties.line("ssl.truststore.location", authorities.toString()) + "\n"
                + BrokerProperties.line("sasl.jaas.config", module + " required username=\"admin\" password=" + quoted(password) + ";") + "\n";
    }

    /** The format has no escapes. librdkafka before 2.0 verifies the host name only on request. */
    String kcat(String password) {
        return common() + "ssl.ca.location=" + authorities + "\nssl.endpoint.identification.algorithm=https\nsasl.username=admin\nsasl.password="
                + password + "\n";
    }

    String curl(String password) {
        return "cacert = " + quoted(authorities.toString()) + "\nuser = " + quoted("admin:" + password) + "\n";
    }

    private String common() {
        return "bootstrap.servers=" + bootstrap + "\nsecurity.protocol=SASL_SSL\nsasl.mechanism=" + mechanism + "\n";
    }

    private static String quoted(String text) {
        return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    }
}
