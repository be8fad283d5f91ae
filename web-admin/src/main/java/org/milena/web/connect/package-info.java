/**
 * The console's client of Kafka Connect's REST API, and the connectors, plugins and configs that it returns. The worker authorizes and audits every
 * request and masks secrets, so the console adds no rules of its own.
 */
package org.milena.web.connect;
