/**
 * The only classes that the test and its broker share. They use nothing but the JDK, because the two have different class loaders. They are no
 * API for applications.
 */
package org.milena.test.bridge;
