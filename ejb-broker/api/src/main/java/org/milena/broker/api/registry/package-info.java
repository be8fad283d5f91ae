/**
 * What the broker provides to the built-in schema registry: its topic, the rights on subjects, and the audit log. The registry sees nothing else of
 * the broker. Applications use the registry's REST API instead.
 */
package org.milena.broker.api.registry;
