package org.milena.protocol;

import static org.milena.protocol.ClientSoftware.BROKER;
import static org.milena.protocol.ClientSoftware.CONNECTOR;
import static org.milena.protocol.ClientSoftware.GROUP_OPERATIONS;
import static org.milena.protocol.ClientSoftware.TRANSACTIONS_TOOL;

import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.apache.kafka.common.protocol.types.Schema;
import org.apache.kafka.common.protocol.types.Struct;
import org.milena.protocol.schema.ActivitySchemas;
import org.milena.protocol.schema.BacklogSchemas;
import org.milena.protocol.schema.BrokerProofSchemas;
import org.milena.protocol.schema.CacheSchemas;
import org.milena.protocol.schema.CachedChunkSchemas;
import org.milena.protocol.schema.ConfigWarningSchemas;
import org.milena.protocol.schema.ControllerSchemas;
import org.milena.protocol.schema.CoordinatorSchemas;
import org.milena.protocol.schema.DenialSchemas;
import org.milena.protocol.schema.DisplacedRecordSchemas;
import org.milena.protocol.schema.EnvelopeSchemas;
import org.milena.protocol.schema.FinishRecordSchemas;
import org.milena.protocol.schema.JmsCatalogSchemas;
import org.milena.protocol.schema.LagHistorySchemas;
import org.milena.protocol.schema.ListenerSchemas;
import org.milena.protocol.schema.OffsetResetSchemas;
import org.milena.protocol.schema.PartitionSchemas;
import org.milena.protocol.schema.PendingCommitSchemas;
import org.milena.protocol.schema.ProblemSchemas;
import org.milena.protocol.schema.RecoveryPointSchemas;
import org.milena.protocol.schema.RequestChainSchemas;
import org.milena.protocol.schema.ResourceManagerSchemas;
import org.milena.protocol.schema.RetentionSchemas;
import org.milena.protocol.schema.SchemaTopicSchemas;
import org.milena.protocol.schema.ShareRecordSchemas;
import org.milena.protocol.schema.ShareStateSchemas;
import org.milena.protocol.schema.ShareStatisticsSchemas;
import org.milena.protocol.schema.ShareWatchSchemas;
import org.milena.protocol.schema.SplitTransactionSchemas;
import org.milena.protocol.schema.StalledFollowerSchemas;
import org.milena.protocol.schema.StatisticsSchemas;
import org.milena.protocol.schema.ThrottledClientSchemas;
import org.milena.protocol.schema.TieredStorageSchemas;
import org.milena.protocol.schema.TopicRestoreSchemas;
import org.milena.protocol.schema.TxnShareAcknowledgeSchemas;
import org.milena.protocol.schema.XaAdminSchemas;
import org.milena.protocol.schema.XaBranchSchemas;

/**
 * Milena's private APIs, the counterpart of Kafka's {@code ApiKeys}. Each constant has its key, the software that sends it, and the schemas of its
 * versions, starting with version 0. To change a message, append a version: a released one never changes.
 */
public enum PrivateApiKey {

    /** Prepares, completes and recovers XA branches for a transaction manager. */
    XA_BRANCHES(30_000, "XaBranches", CONNECTOR, new Version(XaBranchSchemas.REQUEST, XaBranchSchemas.RESPONSE),
            new Version(XaBranchSchemas.REQUEST_V1, XaBranchSchemas.RESPONSE)),
    /** Lists XA branches and completes them heuristically, for an operator. */
    OPERATE_XA_BRANCHES(30_001, "OperateXaBranches", TRANSACTIONS_TOOL, new Version(XaAdminSchemas.REQUEST, XaAdminSchemas.RESPONSE)),
    /** Sets a group's committed offsets atomically, optionally after removing its members. */
    RESET_GROUP_OFFSETS(30_002, "ResetGroupOffsets", GROUP_OPERATIONS, new Version(OffsetResetSchemas.REQUEST, OffsetResetSchemas.RESPONSE)),
    /** Returns the offsets of partitions and the age of their first unread record. */
    DESCRIBE_BACKLOGS(30_003, "DescribeBacklogs", GROUP_OPERATIONS, new Version(BacklogSchemas.REQUEST, BacklogSchemas.RESPONSE),
            new Version(BacklogSchemas.REQUEST_V1, BacklogSchemas.RESPONSE_V1)),
    /** Authenticates a connection between two brokers by the cluster's secret. */
    PROVE_MEMBERSHIP(30_004, "ProveMembership", BROKER, new Version(BrokerProofSchemas.REQUEST, BrokerProofSchemas.RESPONSE)),
    /** Reports all of a broker's replicas: after its start, to each new controller, and when a disk fails, fills up or has space again. */
    REPORT_REPLICAS(30_005, "ReportReplicas", BROKER, new Version(ControllerSchemas.REPLICAS_REQUEST, ControllerSchemas.RESPONSE)),
    /** Reports the logs that a broker has created or deleted as the metadata required. */
    REPORT_LOGS(30_006, "ReportLogs", BROKER, new Version(ControllerSchemas.LOGS_REQUEST, ControllerSchemas.RESPONSE)),
    /** A leader's proposal to shrink or expand ISRs. */
    ALTER_ISR(30_007, "AlterIsr", BROKER, new Version(ControllerSchemas.ISR_REQUEST, ControllerSchemas.RESPONSE)),
    /** Notifies a broker that the metadata store has changed. */
    METADATA_CHANGED(30_008, "MetadataChanged", BROKER, new Version(ControllerSchemas.SENDER_REQUEST, ControllerSchemas.RESPONSE)),
    /** Returns the sizes, rates and offsets of the partitions that a broker leads. */
    TOPIC_STATISTICS(30_009, "TopicStatistics", BROKER, new Version(StatisticsSchemas.REQUEST, StatisticsSchemas.TOPICS_RESPONSE)),
    /** Returns the state and lag of the groups that a broker coordinates. */
    GROUP_STATISTICS(30_010, "GroupStatistics", BROKER, new Version(StatisticsSchemas.REQUEST, StatisticsSchemas.GROUPS_RESPONSE),
            new Version(StatisticsSchemas.GROUPS_REQUEST_V1, StatisticsSchemas.GROUPS_RESPONSE_V1)),
    /** Reports the total size of a broker's logs, for the placement of new partitions. */
    REPORT_LOG_SIZE(30_011, "ReportLogSize", BROKER, new Version(ControllerSchemas.SIZE_REQUEST, ControllerSchemas.RESPONSE)),
    /** A leader's request to change what its tiered partitions have to settle with the bucket. */
    RECONCILE_PARTITIONS(30_029, "ReconcilePartitions", BROKER, new Version(ControllerSchemas.RECONCILE_REQUEST, ControllerSchemas.RESPONSE)),
    /** Has a leader close a transaction to further records and flush those it has. */
    SECURE_TRANSACTION(30_016, "SecureTransaction", BROKER, new Version(PartitionSchemas.SECURE_REQUEST, PartitionSchemas.RESPONSE)),
    /** Lists or ends transactions at another broker's transaction coordinator. */
    COORDINATE_TRANSACTIONS(30_017, "CoordinateTransactions", BROKER, new Version(CoordinatorSchemas.REQUEST, CoordinatorSchemas.RESPONSE)),
    /** Carries one JGroups packet of the segment cache. */
    CACHE_PACKET(30_018, "SegmentCachePacket", BROKER, new Version(CacheSchemas.PACKET_REQUEST, CacheSchemas.PACKET_RESPONSE)),
    /** Returns the size and the hit counts of a broker's segment cache. */
    CACHE_STATISTICS(30_019, "CacheStatistics", BROKER, new Version(StatisticsSchemas.REQUEST, CacheSchemas.STATISTICS_RESPONSE)),
    /** Forwards a request with the principal of its first sender. */
    ENVELOPE(30_020, "BrokerEnvelope", BROKER, new Version(EnvelopeSchemas.REQUEST, EnvelopeSchemas.RESPONSE)),
    /** Accepts records of a share group within a transaction. */
    TXN_SHARE_ACKNOWLEDGE(30_021, "TxnShareAcknowledge", CONNECTOR,
            new Version(TxnShareAcknowledgeSchemas.REQUEST, TxnShareAcknowledgeSchemas.RESPONSE),
            new Version(TxnShareAcknowledgeSchemas.REQUEST_V1, TxnShareAcknowledgeSchemas.RESPONSE)),
    /** Reads or changes the durable state of a share-partition at its group's coordinator. */
    UPDATE_SHARE_STATE(30_022, "UpdateShareState", BROKER, new Version(ShareStateSchemas.REQUEST, ShareStateSchemas.RESPONSE),
            new Version(ShareStateSchemas.REQUEST_V1, ShareStateSchemas.RESPONSE_V1),
            new Version(ShareStateSchemas.REQUEST_V2, ShareStateSchemas.RESPONSE_V2)),
    /** Lists the unfinished records of a share group in one partition. */
    LIST_SHARE_RECORDS(30_025, "ListShareRecords", CONNECTOR, new Version(ShareRecordSchemas.LIST_REQUEST, ShareRecordSchemas.LIST_RESPONSE)),
    /** Ends the wait of an unfinished record of a share group, or moves it to the dead-letter topic. */
    ALTER_SHARE_RECORD(30_026, "AlterShareRecord", GROUP_OPERATIONS,
            new Version(ShareRecordSchemas.ALTER_REQUEST, ShareRecordSchemas.ALTER_RESPONSE)),
    /** Deletes or moves records of a share group, or discards or replays dead letters. */
    FINISH_RECORDS(30_035, "FinishRecords", GROUP_OPERATIONS, new Version(FinishRecordSchemas.REQUEST, FinishRecordSchemas.RESPONSE)),
    /** Creates a topic that its leaders fill from a recovery point. */
    RESTORE_TOPIC(30_036, "RestoreTopic", GROUP_OPERATIONS, new Version(TopicRestoreSchemas.REQUEST, TopicRestoreSchemas.RESPONSE)),
    /** Reports to the controller how far a broker has come with the restore of a topic. */
    REPORT_TOPIC_RESTORE(30_037, "ReportTopicRestore", BROKER, new Version(TopicRestoreSchemas.REPORT_REQUEST, TopicRestoreSchemas.RESPONSE)),
    /** Finds or creates the topics and share groups of JMS destinations and subscriptions, and guards client ids. */
    JMS_CATALOG(30_027, "JmsCatalog", CONNECTOR, new Version(JmsCatalogSchemas.REQUEST, JmsCatalogSchemas.RESPONSE),
            new Version(JmsCatalogSchemas.REQUEST_WITH_DEFAULTS, JmsCatalogSchemas.RESPONSE)),
    /** Stores or removes the status of an application's listener at its group's coordinator. */
    REPORT_LISTENER(30_023, "ReportListener", CONNECTOR, new Version(ListenerSchemas.REPORT_REQUEST, ListenerSchemas.REPORT_RESPONSE)),
    /** Returns the offsets of groups to a partition's leader, and the recent deletions of partitions to a group's coordinator. */
    RETENTION_OFFSETS(30_024, "RetentionOffsets", BROKER, new Version(RetentionSchemas.OFFSETS_REQUEST, RetentionSchemas.OFFSETS_RESPONSE)),
    /** Records that another resource of a JTA transaction has failed to complete as Milena's branch did. */
    REPORT_SPLIT_TRANSACTION(30_028, "ReportSplitTransaction", CONNECTOR,
            new Version(SplitTransactionSchemas.REQUEST, SplitTransactionSchemas.RESPONSE)),
    /** Tells a broker which database commits are pending in an application server. */
    REPORT_PENDING_COMMITS(30_041, "ReportPendingCommits", CONNECTOR, new Version(PendingCommitSchemas.REQUEST, PendingCommitSchemas.RESPONSE)),
    /** Carries the last writes of an XA branch, and the request for its vote. */
    REQUEST_CHAIN(30_042, "RequestChain", CONNECTOR, new Version(RequestChainSchemas.REQUEST, RequestChainSchemas.RESPONSE)),

    /** Appends to the schema registry's topic, if its log still ends at the expected offset. */
    APPEND_SCHEMA_RECORDS(30_030, "AppendSchemaRecords", BROKER, new Version(SchemaTopicSchemas.REQUEST, SchemaTopicSchemas.RESPONSE)),
    /** Lists the displaced records of a topic's partitions that a broker leads. */
    LIST_DISPLACED_RECORDS(30_031, "ListDisplacedRecords", GROUP_OPERATIONS,
            new Version(DisplacedRecordSchemas.LIST_REQUEST, DisplacedRecordSchemas.LIST_RESPONSE)),
    /** Returns the next batches of displaced records. */
    EXPORT_DISPLACED_RECORDS(30_032, "ExportDisplacedRecords", GROUP_OPERATIONS,
            new Version(DisplacedRecordSchemas.EXPORT_REQUEST, DisplacedRecordSchemas.EXPORT_RESPONSE)),
    /** Has a leader delete the objects of displaced records. */
    DISCARD_DISPLACED_RECORDS(30_033, "DiscardDisplacedRecords", GROUP_OPERATIONS,
            new Version(DisplacedRecordSchemas.DISCARD_REQUEST, DisplacedRecordSchemas.DISCARD_RESPONSE)),
    /** Tells a client for which of its idle share consumers there are records. */
    WATCH_SHARE_RECORDS(30_034, "WatchShareRecords", CONNECTOR, new Version(ShareWatchSchemas.REQUEST, ShareWatchSchemas.RESPONSE)),
    /** Returns a part of a remote segment's chunk from a broker's segment cache. */
    FETCH_CACHED_CHUNK(30_040, "FetchCachedChunk", BROKER, new Version(CachedChunkSchemas.REQUEST, CachedChunkSchemas.RESPONSE)),
    /** Has a follower flush its replica up to an offset. */
    FLUSH_REPLICA(30_100, "FlushReplica", BROKER, new Version(PartitionSchemas.FLUSH_REQUEST, PartitionSchemas.RESPONSE)),
    /** Returns the process that uses a resource manager's name at a broker. */
    FIND_RESOURCE_MANAGER(30_101, "FindResourceManager", BROKER, new Version(ResourceManagerSchemas.REQUEST, ResourceManagerSchemas.RESPONSE)),
    /** Checks that a broker responds. */
    PING(30_102, "PingBroker", BROKER, new Version(ControllerSchemas.SENDER_REQUEST, ControllerSchemas.RESPONSE)),
    /** Lists the accesses that a broker has recently denied. */
    LIST_DENIALS(30_110, "ListDenials", BROKER, new Version(StatisticsSchemas.REQUEST, DenialSchemas.RESPONSE)),
    /** Lists the clients that a broker has throttled recently. */
    LIST_THROTTLED_CLIENTS(30_119, "ListThrottledClients", BROKER, new Version(StatisticsSchemas.REQUEST, ThrottledClientSchemas.RESPONSE)),
    /** Lists the conditions on a broker that need an operator. */
    LIST_BROKER_PROBLEMS(30_118, "ListBrokerProblems", BROKER, new Version(StatisticsSchemas.REQUEST, ProblemSchemas.RESPONSE)),
    /** Lists a broker's followers that make no progress. */
    LIST_STALLED_FOLLOWERS(30_120, "ListStalledFollowers", BROKER, new Version(StatisticsSchemas.REQUEST, StalledFollowerSchemas.RESPONSE)),
    /** Returns the recent lag of the groups that a broker coordinates. */
    DESCRIBE_LAG_HISTORY(30_121, "DescribeLagHistory", BROKER, new Version(LagHistorySchemas.REQUEST, LagHistorySchemas.RESPONSE)),
    /** Returns the deliveries of the share-partitions that a broker leads, and the pending acknowledgements of the groups that it coordinates. */
    SHARE_GROUP_STATISTICS(30_122, "ShareGroupStatistics", BROKER, new Version(ShareStatisticsSchemas.REQUEST, ShareStatisticsSchemas.RESPONSE),
            new Version(ShareStatisticsSchemas.REQUEST_V1, ShareStatisticsSchemas.RESPONSE_V1)),
    /** Returns the listeners that have reported to a group's coordinator. */
    DESCRIBE_LISTENERS(30_123, "DescribeListeners", BROKER, new Version(ListenerSchemas.DESCRIBE_REQUEST, ListenerSchemas.DESCRIBE_RESPONSE)),
    /** Returns what groups hold in the partitions that a broker leads, and the records that the groups which it coordinates have skipped. */
    DESCRIBE_RETENTION(30_124, "DescribeRetention", BROKER, new Version(StatisticsSchemas.REQUEST, RetentionSchemas.DESCRIBE_RESPONSE)),
    /** Returns the sizes and the upload lag of the tiered partitions that a broker leads, and its problems with tiered storage. */
    DESCRIBE_TIERED_STORAGE(30_125, "DescribeTieredStorage", BROKER, new Version(StatisticsSchemas.REQUEST, TieredStorageSchemas.RESPONSE)),

    /** Lists the warnings about a broker's static configs. */
    LIST_CONFIG_WARNINGS(30_129, "ListConfigWarnings", BROKER, new Version(StatisticsSchemas.REQUEST, ConfigWarningSchemas.RESPONSE)),
    /** Returns a broker's throughput, listeners, certificates, clients or unfinished transactions. */
    DESCRIBE_BROKER_ACTIVITY(30_130, "DescribeBrokerActivity", BROKER, new Version(ActivitySchemas.REQUEST, ActivitySchemas.RESPONSE)),
    /** Has a leader take a step of a recovery point. */
    TAKE_RECOVERY_POINT(30_140, "TakeRecoveryPoint", BROKER, new Version(RecoveryPointSchemas.REQUEST, RecoveryPointSchemas.RESPONSE));

    /** Private requests and responses use Kafka's headers, in the last versions without tagged fields. */
    public static final short REQUEST_HEADER_VERSION = 1;
    public static final short RESPONSE_HEADER_VERSION = 0;

    private static final short FIRST_ID = 30_000;
    private static final short FIRST_DIRECT_ID = 30_100;
    private static final Set<PrivateApiKey> OPTIONAL = EnumSet.of(CACHE_PACKET, CACHE_STATISTICS, ENVELOPE, LIST_DENIALS, LIST_THROTTLED_CLIENTS,
            LIST_CONFIG_WARNINGS, LIST_BROKER_PROBLEMS,
            RETENTION_OFFSETS, DESCRIBE_RETENTION, JMS_CATALOG, FETCH_CACHED_CHUNK, DESCRIBE_TIERED_STORAGE, RECONCILE_PARTITIONS,
            LIST_STALLED_FOLLOWERS, DESCRIBE_LAG_HISTORY, TXN_SHARE_ACKNOWLEDGE, UPDATE_SHARE_STATE, APPEND_SCHEMA_RECORDS, SHARE_GROUP_STATISTICS,
            REPORT_LISTENER, DESCRIBE_LISTENERS, DESCRIBE_BROKER_ACTIVITY, LIST_SHARE_RECORDS, ALTER_SHARE_RECORD, REPORT_SPLIT_TRANSACTION,
            LIST_DISPLACED_RECORDS, EXPORT_DISPLACED_RECORDS, DISCARD_DISPLACED_RECORDS, WATCH_SHARE_RECORDS, FINISH_RECORDS, TAKE_RECOVERY_POINT,
            RESTORE_TOPIC, REPORT_TOPIC_RESTORE, REPORT_PENDING_COMMITS, REQUEST_CHAIN);
    private static final Set<PrivateApiKey> FORWARDED = EnumSet.of(LIST_SHARE_RECORDS, ALTER_SHARE_RECORD, LIST_DISPLACED_RECORDS,
            EXPORT_DISPLACED_RECORDS, DISCARD_DISPLACED_RECORDS, FINISH_RECORDS, JMS_CATALOG, RESTORE_TOPIC);
    private static final PrivateApiKey[] BY_ID = indexById();

    private record Version(Schema request, Schema response) {
    }

    private final short id;
    private final String apiName;
    private final ClientSoftware sender;
    private final List<Version> versions;

    PrivateApiKey(int id, String apiName, ClientSoftware sender, Version... versions) {
        this.id = (short) id;
        this.apiName = apiName;
        this.sender = sender;
        this.versions = List.of(versions);
    }

    private static PrivateApiKey[] indexById() {
        PrivateApiKey[] index = new PrivateApiKey[Arrays.stream(values()).mapToInt(PrivateApiKey::id).max().orElseThrow() - FIRST_ID + 1];
        for (PrivateApiKey key : values()) {
            index[key.id - FIRST_ID] = key;
        }
        return index;
    }

    /** Returns null if the id is not that of a private API. Does not allocate: it is called for every request. */
    public static PrivateApiKey forId(int id) {
        return id < FIRST_ID || id - FIRST_ID >= BY_ID.length ? null : BY_ID[id - FIRST_ID];
    }

    public short id() {
        return id;
    }

    /** The name in log messages, in the style of Kafka's API names. */
    public String apiName() {
        return apiName;
    }

    /** The software that uses this API. */
    public ClientSoftware sender() {
        return sender;
    }

    /** Whether ApiVersions lists this API: only for its sender, and for brokers if they forward it although it is {@link #isOptional optional}. */
    public boolean isAdvertisedTo(String softwareName) {
        return sender.softwareName().equals(softwareName) || FORWARDED.contains(this) && BROKER.softwareName().equals(softwareName);
    }

    public short oldestVersion() {
        return 0;
    }

    public short latestVersion() {
        return (short) (versions.size() - 1);
    }

    /** @throws UnsupportedVersionException if this release does not know the version */
    public Schema requestSchema(short version) {
        return version(version).request();
    }

    /** @throws UnsupportedVersionException if this release does not know the version */
    public Schema responseSchema(short version) {
        return version(version).response();
    }

    /**
     * Returns the version whose schema the request was built with, which is the version to send it in.
     *
     * @throws IllegalArgumentException if it is a request of another API
     */
    public short versionOf(Struct request) {
        for (short version = latestVersion(); version >= 0; version--) {
            if (requestSchema(version) == request.schema()) {
                return version;
            }
        }
        throw new IllegalArgumentException("Not a request of " + apiName + ": " + request.schema());
    }

    private Version version(short version) {
        if (version < 0 || version >= versions.size()) {
            throw new UnsupportedVersionException("Version " + version + " of " + apiName + " is not supported");
        }
        return versions.get(version);
    }

    /** Whether a broker of an older release may not serve this API. The sender must then check that broker's ApiVersions response. */
    public boolean isOptional() {
        return OPTIONAL.contains(this);
    }

    /**
     * Whether a broker responds without sending a request to another broker. Such requests use a connection of their own, so they never queue behind
     * a request that waits for them.
     */
    public boolean isDirect() {
        return id >= FIRST_DIRECT_ID;
    }
}
