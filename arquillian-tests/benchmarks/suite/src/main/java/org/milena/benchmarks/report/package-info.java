/** The result file, and the parts of the manual that are generated from it. */
package org.milena.benchmarks.report;
