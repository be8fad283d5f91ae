/**
 * Validates and stores the dynamic configs of topics, brokers and groups. Broker and group configs are also copied into the log directories,
 * so that they survive the loss of the database. The keys themselves are defined in {@code org.milena.broker.config}.
 */
package org.milena.broker.controller.config;
