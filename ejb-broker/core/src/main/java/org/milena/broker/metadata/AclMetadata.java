package org.milena.broker.metadata;

import java.util.Map;
import org.milena.broker.acl.AclSet;

/**
 * Reads and changes {@link MetadataKinds#ACLS} entry by entry. All ACLs are one resource, so that a request is one transaction of the store. Unlike
 * {@link ResourceKind#write}, a change here costs time only for the entries that it names, on the controller and on followers.
 */
public final class AclMetadata {

    /** The type and the name of the resource in the store. */
    public static final String TYPE = "acl";
    public static final String NAME = "";

    private AclMetadata() {
    }

    public static AclSet of(MetadataImage image) {
        return image.get(MetadataKinds.ACLS).getOrDefault(NAME, AclSet.EMPTY);
    }

    /** Whether ACLs or security configs may differ between the images. Always false in a cluster that has never had any. */
    public static boolean mayHaveChanged(MetadataImage before, MetadataImage after) {
        return before.resources() != after.resources() && of(after).revision() != 0;
    }

    /** Stores changes (see {@link AclSet#with}), and returns the next image for the caller to publish. */
    public static MetadataImage write(MetadataStore store, MetadataImage image, Map<String, String> changes) {
        store.alterConfigs(TYPE, NAME, changes);
        return apply(image, image.version() + 1, changes);
    }

    static MetadataImage apply(MetadataImage image, long version, Map<String, String> changes) {
        AclSet next = of(image).with(changes);
        return MetadataImages.withResources(image, version,
                next == of(image) ? image.resources() : image.resources().with(MetadataKinds.ACLS, Map.of(NAME, next)));
    }
}
