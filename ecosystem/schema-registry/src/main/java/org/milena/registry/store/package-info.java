/**
 * The registry's state and its storage in the topic {@code _schemas}, in Confluent's record format. Only the replay of a record changes the state.
 * A change is planned against the state and then appended on the condition that the log has not grown.
 */
package org.milena.registry.store;
