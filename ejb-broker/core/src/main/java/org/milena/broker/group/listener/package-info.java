/**
 * The status of applications' listener methods, which each listener reports to its group's coordinator. It is kept only in memory and apart from the
 * group's state machine, so it never affects membership or offsets. These listeners are unrelated to the broker's network listeners.
 */
package org.milena.broker.group.listener;
