/**
 * A clustered broker's role in the control plane: active controller, follower, or recovering from a rollback of the metadata store.
 * {@code ControllerStateMachine} lists all transitions between these states, and {@code Controllership} drives them from the heartbeats.
 * State changes only on the controller's serial executor.
 */
package org.milena.broker.controller.role;
