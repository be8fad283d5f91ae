/**
 * The command {@code bin/milena secure}, which configures TLS, logins and enforced ACLs in a stopped server of the distribution.
 * {@link org.milena.setup.SecureSetup} checks the input and computes all files in memory, and {@link org.milena.setup.FileChanges} then writes them.
 * That command opens no network connection and no database. {@link org.milena.setup.DataSourceCommand} is {@code bin/milena data-source}.
 */
package org.milena.setup;
