/**
 * The pages of the console's Security section. Each reads its parameters from the URL and calls the broker as the current user. All but the client
 * configuration are for administrators.
 */
package org.milena.web.security.page;
