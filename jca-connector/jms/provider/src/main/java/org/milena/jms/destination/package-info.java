/** Queues and topics as applications and JNDI hold them. They are only names: the broker maps a name to its topic when it is used. */
package org.milena.jms.destination;
