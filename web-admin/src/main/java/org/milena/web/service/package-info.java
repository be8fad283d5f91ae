/**
 * The console's access to the optional deployments {@code milena-connect} and {@code milena-sql}. It calls their REST APIs as the logged-in user and
 * reads the status that they report. Every call has a timeout, so a service that hangs does not hang the console.
 */
package org.milena.web.service;
