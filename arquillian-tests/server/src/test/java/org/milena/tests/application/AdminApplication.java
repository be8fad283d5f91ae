package org.milena.tests.application;

import jakarta.ws.rs.ApplicationPath;
import jakarta.ws.rs.core.Application;

/** Enables the REST resources. */
@ApplicationPath("api")
public class AdminApplication extends Application {
}
