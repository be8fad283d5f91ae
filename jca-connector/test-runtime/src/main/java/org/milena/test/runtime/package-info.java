/**
 * Runs the broker and the schema registry of {@code milena-test}. These classes are loaded together with the broker and its libraries, apart from
 * the test's class path. The test reaches them through {@link org.milena.test.bridge}.
 */
package org.milena.test.runtime;
