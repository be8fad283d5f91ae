/**
 * Reads private keys and certificate chains in PEM form. The broker's listeners and Milena's clients share this package, so they accept the same
 * files. It depends only on the JDK.
 */
package org.milena.protocol.tls;
