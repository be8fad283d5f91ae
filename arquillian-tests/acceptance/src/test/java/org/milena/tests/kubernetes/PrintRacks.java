package org.milena.tests.kubernetes;

import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.utils.Utils;

/** Prints each broker's id and rack, which kcat does not. It is a program because only a process in the cluster's network reaches the brokers. */
final class PrintRacks {

    private PrintRacks() {
    }

    /** @param arguments the file of the client's properties */
    public static void main(String[] arguments) throws Exception {
        try (Admin admin = Admin.create(Utils.loadProps(arguments[0]))) {
            admin.describeCluster().nodes().get().forEach(broker -> System.out.println(broker.id() + " " + broker.rack()));
        }
    }
}
