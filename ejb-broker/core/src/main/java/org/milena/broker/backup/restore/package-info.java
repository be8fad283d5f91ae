/**
 * Restores recovery points. A tool that runs instead of the server fills the log directories, once or as a standby, and the first server imports
 * the metadata. Nearly everything here blocks on the bucket and the disks.
 */
package org.milena.broker.backup.restore;
