/**
 * The objects of recovery points, and their keys in the bucket. A chain of points describes a copy of each partition, whose records are in packs.
 * docs/reference/data-formats.md has the format, and docs/internals/recovery-points.md the design.
 */
package org.milena.broker.backup.format;
