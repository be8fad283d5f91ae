/**
 * The console's broker pages: the brokers and their clients, disk usage, configs and partition balancing. As everywhere in the console, a config is
 * changed in two steps: the page first previews the consequences and then applies the change. Start reading at
 * {@link org.milena.web.brokers.BrokerPage}.
 */
package org.milena.web.brokers;
