/**
 * The runtime that the group and transaction coordinators share: one state machine per partition of an internal topic, whose responses are held
 * back until their records are committed. This package must not depend on the meaning of those records, or on how a log is written. Start with
 * {@link org.milena.broker.coordinator.CoordinatorShard}.
 */
package org.milena.broker.coordinator;
