/**
 * Reconciles the metadata store with the logs when they disagree: at startup, after a database rollback, and after a disk was lost or restored.
 * No committed record may be lost silently. What cannot be reconciled stays offline until an operator decides.
 */
package org.milena.broker.controller.recovery;
