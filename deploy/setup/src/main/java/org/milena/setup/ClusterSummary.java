package org.milena.setup;

import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** What {@code bin/milena cluster} prints after it has written the bundles of some brokers. It has no password. */
record ClusterSummary(Path directory, List<ClusterBroker> brokers, Instant expiry, Optional<String> sql, List<String> notes) {

    void print(PrintWriter out) {
        out.println("These bundles are in " + directory + ", with certificates that are valid until " + expiry + ":");
        out.println();
        for (ClusterBroker broker : brokers) {
            out.println("  " + broker.bundleName() + "  broker " + broker.id() + " in zone " + broker.zone() + ", SASL_SSL://" + broker.address()
                    + ", " + broker.console());
        }
        sql.ifPresent(text -> out.printf("%nRun this SQL as PostgreSQL's administrator. It is also in %s:%n%n%s", file(ClusterDirectory.SQL), text));
        out.println();
        out.println("Copy each bundle to its host, and run there as root: bin/milena install --bundle FILE");
        out.println("Then connect as admin, whose password is in " + file(SecurityDirectory.PASSWORD) + ":");
        out.println();
        out.println("  kcat -L -F " + file(ClientConfigs.KCAT));
        out.println("  kafka-topics.sh --list --bootstrap-server " + Summary.shellWord(brokers.get(0).address()) + " --command-config "
                + file(ClientConfigs.JAVA));
        out.println();
        out.println("The directory has the key of the CA, and the bundles have passwords. Keep them private, and back the directory up.");
        notes.forEach(note -> out.printf("%nNote: %s%n", note));
    }

    private String file(String name) {
        return Summary.shellWord(directory.resolve(name).toString());
    }
}
