package org.milena.broker.metadata;

import org.milena.broker.metadata.MetadataStore.Changes;

/**
 * One kind of metadata, with everything that brokers do with it besides changing it on request. A kind is declared once, in {@link MetadataKinds}.
 * Followers and the recovery from a database rollback iterate over the declared kinds, so neither can omit one.
 */
public sealed interface MetadataKind permits TopicMetadataKind, ResourceKind {

    /** The kind's name in the metadata store. It must never change. */
    String type();

    /** Returns the image with this kind's share of the changes, and with the same version. */
    MetadataImage apply(MetadataImage image, Changes changes);

    /**
     * Compares the store with the image after a rollback, and writes what the store has lost. Can be interrupted at any point and repeated.
     *
     * @return sentences for the operator on what was written; may be empty
     */
    String writeBack(WriteBack writeBack);
}
