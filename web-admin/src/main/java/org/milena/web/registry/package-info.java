/**
 * Runs the built-in schema registry in the web application, and serves its REST API under {@code /registry}. The rules and the routes are in the
 * module {@code ecosystem/schema-registry}. The console's schema pages use the same instance.
 */
package org.milena.web.registry;
