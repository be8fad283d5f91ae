/**
 * Loads Connect's plugins inside an application server. Plugins see the JDK and the libraries of the WAR, as they would on a standalone worker, but
 * nothing of the server. Closing the {@link org.milena.connect.isolation.PluginDirectory} releases what would keep their class loaders alive.
 */
package org.milena.connect.isolation;
