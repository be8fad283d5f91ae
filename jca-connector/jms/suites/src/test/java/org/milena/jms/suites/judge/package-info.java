/**
 * Compares Milena with Artemis on generated programs. A model predicts every delivery, and both providers must agree with it. The model refuses the
 * steps whose result is open or would depend on time, so that any sequence of steps, also a shrunk one, becomes a deterministic program.
 */
package org.milena.jms.suites.judge;
