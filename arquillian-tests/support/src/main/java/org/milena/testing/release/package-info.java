/** Describes the interfaces that releases have published, and compares them with the lists in each module's {@code src/test/resources/release}. */
package org.milena.testing.release;
