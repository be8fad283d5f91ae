/**
 * The JSON mapping of the REST API. {@link org.milena.web.rest.json.JsonInput} reads request bodies into Java records, and
 * {@link org.milena.web.rest.json.JsonOutput} writes Java records as response bodies. The JSON field names are the names of the record components.
 */
package org.milena.web.rest.json;
