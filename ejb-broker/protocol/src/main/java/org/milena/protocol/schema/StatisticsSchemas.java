package org.milena.protocol.schema;

import org.apache.kafka.common.protocol.types.ArrayOf;
import org.apache.kafka.common.protocol.types.Field;
import org.apache.kafka.common.protocol.types.Schema;
import org.apache.kafka.common.protocol.types.Type;

/** TopicStatistics and GroupStatistics: each broker's part of the console's topic and group lists. The request has no body. */
public final class StatisticsSchemas {

    public static final Field NAME = new Field("name", Type.STRING);
    public static final Field BYTES = new Field("bytes", Type.INT64);
    public static final Field RECORD_RATE = new Field("records_per_second", Type.FLOAT64);
    public static final Field BYTE_RATE = new Field("bytes_per_second", Type.FLOAT64);
    public static final Field DELETE = new Field("delete", Type.BOOLEAN);
    public static final Field COMPACT = new Field("compact", Type.BOOLEAN);
    public static final Field RETENTION_MS = new Field("retention_ms", Type.INT64);
    public static final Field RETENTION_BYTES = new Field("retention_bytes", Type.INT64);
    public static final Field HELD = new Field("held", Type.BOOLEAN);
    public static final Field PARTITION = new Field("partition", Type.INT32);
    public static final Field START = new Field("start", Type.INT64, "The log start offset");
    public static final Field END = new Field("end", Type.INT64, "The high watermark");
    public static final Field PARTITIONS = new Field("partitions", new ArrayOf(new Schema(PARTITION, START, END)));
    public static final Field BROKER = new Field("broker", Type.INT32);
    public static final Field RECORDS = new Field("records", Type.INT64);
    public static final Field BEHIND = new Field("behind", new ArrayOf(new Schema(PARTITION, BROKER, RECORDS)), "The followers that lag");
    public static final Field ALL_TOPICS = new Field("topics",
            new ArrayOf(new Schema(NAME, BYTES, RECORD_RATE, BYTE_RATE, DELETE, COMPACT, RETENTION_MS, RETENTION_BYTES, HELD, PARTITIONS, BEHIND)));

    public static final Field TYPE = new Field("type", Type.STRING);
    public static final Field STATE = new Field("state", Type.STRING);
    public static final Field MEMBERS = new Field("members", Type.INT32);
    public static final Field ABSENT = new Field("absent_ms", Type.INT64);
    public static final Field STANDING = new Field("standing_ms", Type.INT64);
    public static final Field LAGS = new Field("topics", new ArrayOf(new Schema(NAME, RECORDS)), "The lag per topic");
    public static final Field MISSED = new Field("missed", new ArrayOf(new Schema(NAME, RECORDS)));
    public static final Field ALL_GROUPS = new Field("groups", new ArrayOf(new Schema(NAME, TYPE, STATE, MEMBERS, ABSENT, STANDING, LAGS, MISSED)));
    public static final Field UNCOMMITTED = new Field("uncommitted", new ArrayOf(new Schema(NAME, RECORDS)), "In partitions without an offset");
    public static final Field UNAVAILABLE = new Field("unavailable", new ArrayOf(Type.STRING), "The topics with a partition of unknown offsets");
    public static final Field ALL_GROUPS_V1 = new Field(ALL_GROUPS.name,
            new ArrayOf(new Schema(NAME, TYPE, STATE, MEMBERS, ABSENT, STANDING, LAGS, MISSED, UNCOMMITTED, UNAVAILABLE)));
    public static final Field COMPLETE = new Field("complete", Type.BOOLEAN, "False while the coordinator loads some of its groups");

    public static final Schema REQUEST = new Schema();
    public static final Schema TOPICS_RESPONSE = new Schema(ALL_TOPICS);
    public static final Schema GROUPS_RESPONSE = new Schema(ALL_GROUPS);
    public static final Schema GROUPS_REQUEST_V1 = new Schema();
    public static final Schema GROUPS_RESPONSE_V1 = new Schema(ALL_GROUPS_V1, COMPLETE);

    private StatisticsSchemas() {
    }
}
