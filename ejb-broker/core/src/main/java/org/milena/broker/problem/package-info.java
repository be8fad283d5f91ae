/**
 * Finds the conditions on this broker that need an operator, for the console's overview. They correspond to the health checks and to the rules in
 * {@code deploy/monitoring/alerts.yaml}. Everything is read from memory, and the little history that some conditions need is lost at a restart.
 */
package org.milena.broker.problem;
