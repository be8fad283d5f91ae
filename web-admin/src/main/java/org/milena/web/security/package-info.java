/**
 * What the console's security pages and the REST API share. These plain classes read typed input, expand presets into ACLs, and write client
 * configuration. The broker authorizes and audits every change.
 */
package org.milena.web.security;
