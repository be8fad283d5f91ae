/**
 * Chooses the brokers for the replicas of new and existing partitions, by rack, partition count and log size.
 * It also defines the internal topics. Nothing here writes to the metadata store.
 */
package org.milena.broker.controller.placement;
