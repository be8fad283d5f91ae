/**
 * The SASL mechanism GSSAPI (RFC 4752) on the JDK's Kerberos implementation. The broker only accepts tickets, for which its keytab is enough. It
 * contacts no KDC, needs no JAAS or krb5.conf file, and changes no JVM-wide state.
 */
package org.milena.broker.authentication.kerberos;
