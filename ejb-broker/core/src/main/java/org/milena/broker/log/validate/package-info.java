/**
 * Validates record batches before they are appended, and sets the fields that the log assigns: offsets, leader epoch and append time. It works on
 * buffers and must not depend on files, partitions or clients. It allocates nothing for an uncompressed batch.
 */
package org.milena.broker.log.validate;
