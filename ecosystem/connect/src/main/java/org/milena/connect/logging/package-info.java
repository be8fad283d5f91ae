/**
 * Sends the log of Connect and its plugins to the application server's log. The deployment has log levels of its own, which Connect's REST API
 * changes. The server's levels are JVM-wide and also apply to other applications' Kafka clients, so they are left alone.
 */
package org.milena.connect.logging;
