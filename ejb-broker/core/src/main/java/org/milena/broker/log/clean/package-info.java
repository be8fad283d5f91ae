/**
 * Log compaction ({@code cleanup.policy=compact}), which retains at least the latest record of each key, even across a crash. It accesses a log only
 * through {@link org.milena.broker.log.CleanableLog}. It must not depend on when or how often it is run, and the log knows it only as a
 * {@link org.milena.broker.log.DirectoryCleaner}.
 */
package org.milena.broker.log.clean;
