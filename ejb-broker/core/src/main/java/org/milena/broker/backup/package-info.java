/**
 * Takes recovery points. The controller ({@link org.milena.broker.backup.BackupController}) has all leaders hold their high watermarks, and writes
 * the point once they ({@link org.milena.broker.backup.BackupLeader}) have uploaded their records. docs/internals/recovery-points.md has the design.
 */
package org.milena.broker.backup;
