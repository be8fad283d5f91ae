/**
 * The fields and schemas of the private APIs, one class per subject. Only the order and the types of fields are on the wire, not their names. The
 * modules that send or serve a message convert between its {@code Struct} and their own types.
 */
package org.milena.protocol.schema;
