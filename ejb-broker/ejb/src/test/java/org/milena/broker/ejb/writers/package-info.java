/**
 * Programs that write the data which the formats 5 and 6 added. The script {@code write-release-data} compiles them against the libraries of a
 * release, and runs them against its servers. Each takes the address of a broker as its argument.
 */
package org.milena.broker.ejb.writers;
