package org.milena.setup;

import java.io.PrintWriter;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** What the command prints after it has succeeded. */
record Summary(SecurityDirectory security, X509Certificate certificate, Listeners.Endpoint bound, String console, ClientConfigs clients,
               Optional<String> password, Set<String> changedKeys, List<String> notes) {

    void print(PrintWriter out, boolean showPassword) throws CertificateException {
        out.println("Milena is secured. Start it with: bin/milena start");
        out.println();
        out.println("  Kafka        SASL_SSL://" + clients.bootstrap() + ", listening on " + bound);
        out.println("  Console      " + console);
        out.println("  Certificate  for " + Host.namedBy(certificate) + ", valid until " + certificate.getNotAfter().toInstant());
        out.println("  CA           " + security.roots() + " (copy it to clients and browsers)");
        out.println("  Configs set  " + (changedKeys.isEmpty() ? "none" : String.join(", ", changedKeys)));
        if (password.isPresent()) {
            out.println("  Login        admin, with the password in " + security.cluster().resolve(SecurityDirectory.PASSWORD));
            printClients(out, showPassword ? password.get() : "********");
            if (!showPassword) {
                out.println();
                out.println("The files contain the password. It is printed only on a terminal, or with --show-password.");
            }
        }
        notes.forEach(note -> out.printf("%nNote: %s%n", note));
    }

    private void printClients(PrintWriter out, String shown) {
        out.printf("%n# Java: kafka-topics.sh --list --bootstrap-server %s --command-config %s%n", clients.bootstrap(), file(ClientConfigs.JAVA));
        out.print(clients.java(shown));
        out.printf("%n# librdkafka: kcat -L -F %s%n", file(ClientConfigs.KCAT));
        out.print(clients.kcat(shown));
        out.printf("%n# REST: curl -K %s %s/api/v1/topics%n", file(ClientConfigs.CURL), console);
    }

    private String file(String name) {
        return shellWord(security.path().resolve(name).toString());
    }

    /** The text as one word of a shell command. */
    static String shellWord(String text) {
        return text.matches("[\\w./:-]+") ? text : "'" + text.replace("'", "'\\''") + "'";
    }

    /** Omits the password. */
    @Override
    public String toString() {
        return "Summary[" + console + "]";
    }
}
