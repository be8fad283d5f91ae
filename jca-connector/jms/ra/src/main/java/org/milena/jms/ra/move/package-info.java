/**
 * Milena's side of {@code bin/milena jms-provider --move-messages}: it writes another provider's messages to files, and sends those exactly once.
 * The command loads this package from the adapter's archive, whose libraries are relocated, so public signatures have only types of the JDK and
 * of Jakarta Messaging. Not an API for applications.
 */
package org.milena.jms.ra.move;
