/** Collects the outcomes of all test JVMs of a build, and prints them at its end. */
package org.milena.testing.report;
