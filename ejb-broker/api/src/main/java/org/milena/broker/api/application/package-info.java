/**
 * Makes the broker's operations injectable in another deployment of the server, which bundles its own copy of this jar. No class is shared with
 * Milena's EAR, so arguments and results are copied between the two class loaders. Inside the EAR, {@code beans.xml} disables this package.
 */
package org.milena.broker.api.application;
