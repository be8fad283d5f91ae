/**
 * Moves the messages of a stopped Artemis to Milena. {@code MoveDirectory} and {@code MovePlan} are used by the command itself. The other classes
 * need Artemis and Milena's adapter, and run in a class loader that has the server's and the archive's libraries.
 */
package org.milena.setup.move;
