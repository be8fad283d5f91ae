/**
 * The commands of {@code bin/milena} that configure servers of the distribution: {@code secure}, {@code cluster}, {@code data-source} and the option
 * {@code --bundle}. {@link org.milena.setup.SecureSetup} computes TLS, logins and enforced ACLs for one stopped server, also for the bundles that
 * {@link org.milena.setup.ClusterDirectory} writes and {@link org.milena.setup.BundleSetup} applies. They check their input and compute all files in
 * memory before {@link org.milena.setup.FileChanges} writes them, and only {@link org.milena.setup.DataSourceCommand} opens a connection.
 */
package org.milena.setup;
