package org.milena.connect.isolation;

import java.sql.Driver;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Collections;

/**
 * Deregisters the JDBC drivers of the class loader that defines this class. {@link DriverManager} shows a caller only the drivers that the
 * caller's own class loader can load, so each plugin's loader defines a copy. It must refer to JDK classes only.
 */
public final class DriverRemover implements Runnable {
    /** Called by reflection, from another class loader. */
    public DriverRemover() {
    }

    @Override
    public void run() {
        // Listing the drivers initializes the plugin's copies of other deployments' drivers, which register themselves: hence the second pass.
        for (int pass = 0; pass < 2; pass++) {
            for (Driver driver : Collections.list(DriverManager.getDrivers())) {
                if (driver.getClass().getClassLoader() == getClass().getClassLoader()) {
                    try {
                        DriverManager.deregisterDriver(driver);
                    } catch (SQLException e) {
                        throw new IllegalStateException("Cannot deregister " + driver.getClass().getName(), e);
                    }
                }
            }
        }
    }
}
