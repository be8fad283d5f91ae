/**
 * Clock and timer interfaces for the packages that must not use the system clock or create timers themselves. A server injects real implementations,
 * and a simulation injects its own. This package must not depend on any other package of the broker.
 */
package org.milena.broker.time;
