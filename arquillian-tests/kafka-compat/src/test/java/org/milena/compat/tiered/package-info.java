/** One client program that must get the same records, offsets and errors from Milena's tiered storage as from Apache Kafka's. */
package org.milena.compat.tiered;
