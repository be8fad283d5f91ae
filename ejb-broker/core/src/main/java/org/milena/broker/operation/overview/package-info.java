/**
 * Serves the lists of topics and groups, with their sizes, rates and lag. The lists are built from cached statistics and not from Kafka requests, so
 * their cost does not grow with the number of viewers. Each result is filtered by the caller's permissions.
 */
package org.milena.broker.operation.overview;
