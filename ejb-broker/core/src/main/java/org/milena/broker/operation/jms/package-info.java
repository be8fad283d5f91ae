/**
 * The operations that show topics and share groups as JMS destinations, and as queues of all kinds. Names come from the metadata image, and figures
 * from the coordinators and leaders. Only the entries on the requested page are counted.
 */
package org.milena.broker.operation.jms;
