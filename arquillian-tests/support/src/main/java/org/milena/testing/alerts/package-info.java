/** Evaluates the alert rules in {@code deploy/monitoring} on real metrics, with Prometheus' promtool. {@code .ci/install} installs that. */
package org.milena.testing.alerts;
