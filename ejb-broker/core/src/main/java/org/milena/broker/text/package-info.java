/**
 * Decoding of text whose encoding the broker does not control: files that operators edit, HTTP headers, and stored text that was decoded with the
 * wrong charset. The classes are stateless. The package depends on no other package of the broker.
 */
package org.milena.broker.text;
