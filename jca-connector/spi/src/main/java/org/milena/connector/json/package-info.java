/**
 * Converts the keys and values of senders, listeners and message-driven beans with JSON-B or the application's mapper, and refuses what would
 * silently be lost, changed or disclosed.
 * The adapter and {@code milena-test} share it, so that a test fails where production would. Applications do not use this package.
 */
package org.milena.connector.json;
