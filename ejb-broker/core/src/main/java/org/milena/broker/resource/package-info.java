/**
 * Limits the broker's use of host resources. Logs have priority over connections for file descriptors, and some disk space is kept free. This package
 * only measures usage and grants or refuses requests; it must not close or delete anything to free resources.
 */
package org.milena.broker.resource;
