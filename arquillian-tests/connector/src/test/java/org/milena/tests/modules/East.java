package org.milena.tests.modules;

import jakarta.enterprise.context.ApplicationScoped;

/** The listener of east.war. */
@ApplicationScoped
public class East extends Reporter {
}
