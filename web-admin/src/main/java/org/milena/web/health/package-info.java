/**
 * The console's health checks, charts and JVM figures. All data comes from {@link org.milena.broker.api.Monitoring} and
 * {@link org.milena.broker.api.BrokerStatus}, which are cheap enough for pages to call often.
 */
package org.milena.web.health;
