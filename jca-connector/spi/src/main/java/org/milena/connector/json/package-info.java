/**
 * Converts the keys and values of senders and listeners with JSON-B, and refuses what JSON-B would lose or change without an error. The adapter and
 * {@code milena-test} share it, so that a test fails where production would. Applications do not use this package.
 */
package org.milena.connector.json;
