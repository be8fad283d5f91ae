/**
 * The resource adapter of Jakarta Messaging. It maps the properties of factories and message-driven beans to the provider. Pools, XA, recovery and
 * deliveries are the connector's.
 */
package org.milena.jms.ra;
