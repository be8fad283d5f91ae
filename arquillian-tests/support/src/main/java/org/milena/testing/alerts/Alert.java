package org.milena.testing.alerts;

/**
 * An alert that a test expects.
 *
 * @param labels  PromQL matchers that tell it from other alerts of the rule
 * @param growing a metric that keeps changing at its measured rate while the alert's state lasts; null if all stand still
 */
public record Alert(String rule, String labels, String growing) {
}
