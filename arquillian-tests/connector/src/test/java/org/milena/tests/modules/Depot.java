package org.milena.tests.modules;

import jakarta.enterprise.context.ApplicationScoped;

/** The listener of the EJB jar that is not an enterprise bean. */
@ApplicationScoped
public class Depot extends Reporter {
}
