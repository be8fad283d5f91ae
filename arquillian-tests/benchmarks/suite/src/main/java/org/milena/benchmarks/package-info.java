/** The benchmark suite's command. docs/internals/benchmarks.md describes it. */
package org.milena.benchmarks;
