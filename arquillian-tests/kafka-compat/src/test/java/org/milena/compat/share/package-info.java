/** Share groups as Kafka's Java client and command-line tools see them, with the same assertions against Milena and Apache Kafka. */
package org.milena.compat.share;
