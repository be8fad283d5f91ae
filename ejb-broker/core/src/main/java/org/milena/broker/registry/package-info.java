/**
 * The broker's side of the built-in schema registry. It stores the registry's records in {@code _schemas} and authorizes subjects. It knows neither
 * schemas nor the format of the records, and keeps no state.
 */
package org.milena.broker.registry;
