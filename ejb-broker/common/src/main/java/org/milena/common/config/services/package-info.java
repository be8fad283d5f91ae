/**
 * The config keys of Connect and SQL, without the service's prefix. A name that ends with {@code *} stands for all keys that begin like it.
 * They are in this module because the services, the SQL engine and the broker all read some of them.
 */
package org.milena.common.config.services;
