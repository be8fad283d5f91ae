/**
 * The loss of a whole site, and planned switches between sites, by the commands of the manual's page on recovery points. Each site is a secured
 * cluster of the distribution with a PostgreSQL of its own. The sites share only a bucket in SeaweedFS.
 */
package org.milena.tests.recovery;
