/**
 * What Milena adds to Kafka Connect to put it behind its users: rights for each REST route, the audit, masked secrets and the limits on configs. A
 * connector stores its creator with its config, and its Kafka clients log in as that user. {@link org.milena.connect.security.ConnectSecurity} plugs
 * all of it into the worker.
 */
package org.milena.connect.security;
