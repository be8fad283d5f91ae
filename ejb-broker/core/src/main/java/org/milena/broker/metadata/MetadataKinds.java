package org.milena.broker.metadata;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.Uuid;
import org.milena.broker.acl.AclSet;
import org.milena.broker.api.security.QuotaOperations.Quota;
import org.milena.broker.metadata.ResourceKind.Backup;
import org.milena.broker.metadata.ResourceKind.Codec;

/**
 * The declarations of all kinds of metadata in the image. A new kind is one more {@link ResourceKind} constant here; the stores, the image, the
 * followers, the startup and the recovery from a rollback need no change.
 *
 * <p>The store also holds what belongs to no image: counters, broker registrations and, as type {@code node}, each broker's last {@code log.dirs}
 * and static {@code cordoned.log.dirs}.
 */
public final class MetadataKinds {

    private static final List<MetadataKind> DECLARED = new ArrayList<>();

    /** Topics with their partitions and configs. */
    public static final MetadataKind TOPICS = declare(new TopicMetadataKind());

    /** Dynamic broker configs by broker id; the cluster-wide defaults have the key "". */
    public static final ResourceKind<String, Map<String, String>> BROKER_CONFIGS =
            declare(new ResourceKind<>("broker", Codec.identity(), Codec.identity(), Backup.LOG_DIRS));

    /** Client quotas by {@link StoredQuotas#key}. */
    public static final ResourceKind<String, Quota> CLIENT_QUOTAS =
            declare(new ResourceKind<>("quota", Codec.identity(), new Codec<>(StoredQuotas::encode, StoredQuotas::decode), Backup.LOG_DIRS));

    /** Dynamic group configs by group id. */
    public static final ResourceKind<String, Map<String, String>> GROUP_CONFIGS =
            declare(new ResourceKind<>("group", Codec.identity(), Codec.identity(), Backup.LOG_DIRS));

    /** All ACLs, as one resource; see {@link AclMetadata}. Declared after the broker configs, because its revision covers the security configs. */
    public static final ResourceKind<String, AclSet> ACLS =
            declare(new ResourceKind<>(AclMetadata.TYPE, Codec.identity(), new Codec<>(AclSet::encode, AclSet.EMPTY::with), Backup.LOG_DIRS));

    /** The state of tiered storage: {@link BucketOwner} and {@link RemoteDeletions}. A restored database must not know the latest owner. */
    public static final ResourceKind<String, Map<String, String>> REMOTE_STORAGE =
            declare(new ResourceKind<>("remote", Codec.identity(), Codec.identity(), Backup.NONE));

    /** See {@link DeletionMarks}. They do not outlast their controller, so they need no backup. */
    public static final ResourceKind<String, Map<String, String>> DELETION_MARKS =
            declare(new ResourceKind<>("deletion", Codec.identity(), Codec.identity(), Backup.NONE));

    /** The state of the cluster's recovery points. A restored database must not know the latest ones. */
    public static final ResourceKind<String, BackupStatus> BACKUP =
            declare(new ResourceKind<>("backup", Codec.identity(), new Codec<>(BackupStatus::encode, BackupStatus::decode), Backup.NONE));

    /** The recovery point that the cluster was restored from. Without it, the cluster would take its own generation for a later one. */
    public static final ResourceKind<String, Restore> RESTORE =
            declare(new ResourceKind<>("restore", Codec.identity(), new Codec<>(Restore::encode, Restore::decode), Backup.LOG_DIRS));

    /** See {@link TopicRestore}. Without the copy, a topic that is half filled would look whole after a loss of the database. */
    public static final ResourceKind<Uuid, Map<String, String>> TOPIC_RESTORES =
            declare(new ResourceKind<>("topic-restore", new Codec<>(Uuid::toString, Uuid::fromString), Codec.identity(), Backup.LOG_DIRS));

    private MetadataKinds() {
    }

    private static <T extends MetadataKind> T declare(T kind) {
        DECLARED.add(kind);
        return kind;
    }

    /** In the order of their declaration, in which they are also applied and written back. */
    public static List<MetadataKind> all() {
        return Collections.unmodifiableList(DECLARED);
    }

    /** All kinds but topics. */
    public static List<ResourceKind<?, ?>> resources() {
        return DECLARED.stream().filter(ResourceKind.class::isInstance).<ResourceKind<?, ?>>map(ResourceKind.class::cast).toList();
    }
}
