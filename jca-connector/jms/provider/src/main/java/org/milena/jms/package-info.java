/**
 * The Jakarta Messaging provider's connection factories for Java SE. With the queues and topics of {@link org.milena.jms.destination}, they are all
 * that an application needs to know beyond {@code jakarta.jms}.
 */
package org.milena.jms;
