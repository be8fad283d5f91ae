package org.milena.tests.modules;

import jakarta.enterprise.context.ApplicationScoped;

/** The listener of west.war. */
@ApplicationScoped
public class West extends Reporter {
}
