/**
 * The console's page for client quotas. It lists, sets and removes them through {@code QuotaOperations}, and shows the throttled clients of all
 * brokers. Limits are typed with units, which the REST API accepts as well.
 */
package org.milena.web.quotas;
