/**
 * Decides the leader, ISR and replica set of each partition: first election, failover, preferred and unclean elections, and reassignments.
 * Every decision is stored by compare-and-set before an image shows it. All classes run on the controller's serial executor.
 */
package org.milena.broker.controller.partition;
