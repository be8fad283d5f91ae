/**
 * The request and response bodies of the REST API. Their names and types are a contract with clients, described in {@code openapi.json}, so they are
 * kept separate from the broker's own records, which may change. In a response, a number or name that is unknown or does not exist is null.
 */
package org.milena.web.rest.view;
