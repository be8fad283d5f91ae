/**
 * Converts the keys and values of senders, listeners and message-driven beans with JSON-B, and refuses what it would silently lose or change.
 * The adapter and {@code milena-test} share it, so that a test fails where production would. Applications do not use this package.
 */
package org.milena.connector.json;
