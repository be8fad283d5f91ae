package org.milena.connect.web;

import java.util.List;
import org.milena.connect.migration.MigrationExtension;
import org.milena.connect.runtime.WorkerExtension;
import org.milena.connect.security.ConnectSecurity;
import org.milena.service.ServiceOperations;
import org.milena.service.ServiceSettings;

/** The features that the deployment adds to Kafka's worker. */
public final class Extensions {
    private Extensions() {
    }

    /** In the order in which they are applied. */
    public static List<WorkerExtension> of(ServiceSettings settings, ServiceOperations operations) {
        return List.of(new ConnectSecurity(settings, operations), new MigrationExtension(operations));
    }
}
