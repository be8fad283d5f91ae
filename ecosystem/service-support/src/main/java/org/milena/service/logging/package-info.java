/**
 * The SLF4J back end of Connect and SQL. It writes to the application server's log, and has its own levels, because the server's levels for Kafka's
 * clients also apply to other applications. Each service registers its own subclass of the provider.
 */
package org.milena.service.logging;
