package org.milena.tests.modules;

import jakarta.ejb.Stateless;

/** Makes its jar an EJB module. */
@Stateless
public class Placeholder {
}
