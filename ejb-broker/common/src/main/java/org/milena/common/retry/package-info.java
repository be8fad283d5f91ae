/** The delays between retries. This package only computes them. Callers wait by their own clocks and timers, so a simulation can run them. */
package org.milena.common.retry;
