/**
 * The commands {@code restore}, {@code promote} and {@code backup}, which run in a process of their own and not in the application server. They read
 * an operator's arguments, retry what the bucket fails, and report the progress and the result. The work is done by
 * {@link org.milena.broker.backup.restore}.
 */
package org.milena.broker.command;
