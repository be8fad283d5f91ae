/**
 * An OpenID Connect provider for tests. It is npm's {@code oauth2-mock-server}, which {@code .ci/install-clients} installs. It listens on the
 * loopback interface only.
 */
package org.milena.testing.oidc;
