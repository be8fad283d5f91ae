/**
 * The control plane: it decides on topics, partitions and configs, writes each decision to the metadata store, and then publishes the next image.
 * {@link org.milena.broker.controller.TopicAdministration} is the entry point for admin requests, and {@code Controllership} for the heartbeats and
 * private requests of a cluster. Logs are created and deleted by the {@code replication} package, which follows the image.
 */
package org.milena.broker.controller;
