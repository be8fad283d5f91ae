/**
 * The cluster's metadata: the immutable {@link org.milena.broker.metadata.MetadataImage} from which every component works, and the
 * {@link org.milena.broker.metadata.MetadataStore} that keeps it in a database. Each kind of metadata is declared once, in
 * {@link org.milena.broker.metadata.MetadataKinds}. The controller decides on changes, apart from the repairs that a starting broker writes; see
 * {@code controller.recovery}. Produce and fetch read the image and never wait for the store.
 */
package org.milena.broker.metadata;
