/**
 * The private APIs with which an operator lists, exports and discards the displaced records of tiered partitions. Each is served by a partition's
 * leader. The console and the REST API send them through the operations layer.
 */
package org.milena.broker.handler.tiered;
