/** Converts between the exceptions of the client, of the classic API and of the simplified API, and reports other providers' features. */
package org.milena.jms.error;
