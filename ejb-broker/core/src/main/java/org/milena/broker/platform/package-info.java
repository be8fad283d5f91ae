/**
 * What a broker needs from the machine: clock, threads, disk, network and cache memory. {@link org.milena.broker.platform.JvmPlatform} provides the
 * real ones, and the simulation provides its own. Only the composition root in {@code org.milena.broker} uses this package.
 */
package org.milena.broker.platform;
