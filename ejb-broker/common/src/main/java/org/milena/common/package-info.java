/** Code that the broker, the connector and the services share. It depends only on the JDK. */
package org.milena.common;
