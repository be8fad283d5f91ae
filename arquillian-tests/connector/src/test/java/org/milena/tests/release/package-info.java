/**
 * An application as it was written for the first release, 0.1: its API, activation properties, factory properties, routes and metric names. It is
 * never changed, so that every later release keeps it running; {@link org.milena.tests.release.ReleasedApplicationIT} is where to start.
 */
package org.milena.tests.release;
