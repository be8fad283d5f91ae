/**
 * The routes of the REST API, without the servlet API. They validate requests and call the operations of {@code org.milena.sql.query}.
 */
package org.milena.sql.rest;
