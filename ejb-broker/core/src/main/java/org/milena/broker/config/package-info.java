/**
 * Declares every config key once, with its type, default, bounds and documentation, and resolves its current value. Other packages read configs
 * only through this one. They need not know whether a value was set in the application server, in a file or dynamically in the metadata.
 */
package org.milena.broker.config;
