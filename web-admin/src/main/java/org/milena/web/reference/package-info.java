/**
 * The console's reference page for the REST API. It presents {@code openapi.json} in readable form, with curl commands to copy. Start reading at
 * {@link org.milena.web.reference.ApiReference}.
 */
package org.milena.web.reference;
