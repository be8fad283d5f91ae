/**
 * Three zones, each a network namespace with a secured server of the distribution, an etcd member and PostgreSQL under Patroni. The test loses one
 * zone at a time under load, and measures when writes resume. The configs and commands are read from the manual.
 */
package org.milena.tests.zones;
