/**
 * The broker's side of the optional services, Kafka Connect and streaming SQL. They are separate deployments that use Kafka clients and never the
 * broker's classes. The console finds them here, and obtains the credentials with which it calls them for a user.
 */
package org.milena.broker.api.service;
