/**
 * The composition root: {@link org.milena.broker.Broker} builds a broker in stages and stops it in reverse order. Whatever differs between a
 * standalone broker and a member of a cluster is behind {@code Topology}. No other package may depend on this one.
 */
package org.milena.broker;
