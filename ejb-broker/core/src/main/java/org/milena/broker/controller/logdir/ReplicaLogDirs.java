package org.milena.broker.controller.logdir;

import java.io.File;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.AlterReplicaLogDirsRequestData;
import org.apache.kafka.common.message.AlterReplicaLogDirsResponseData;
import org.apache.kafka.common.message.AlterReplicaLogDirsResponseData.AlterReplicaLogDirPartitionResult;
import org.apache.kafka.common.message.AlterReplicaLogDirsResponseData.AlterReplicaLogDirTopicResult;
import org.apache.kafka.common.protocol.Errors;
import org.milena.broker.controller.context.AdminContext;
import org.milena.broker.log.LogDirectory;
import org.milena.broker.log.PartitionLog;
import org.milena.broker.metadata.MetadataImage.TopicImage;

/**
 * Serves AlterReplicaLogDirs as far as kafka-reassign-partitions needs it for its rollback file, which names the log directory of every replica. The
 * tool starts the reassignment, then repeats this request while it returns REPLICA_NOT_AVAILABLE. The request succeeds once the replica is in the
 * named directory. Moving a replica between the log directories of one broker is not implemented, and is refused. Does no I/O.
 */
public final class ReplicaLogDirs {

    private static final System.Logger LOG = System.getLogger(ReplicaLogDirs.class.getName());

    private final AdminContext context;

    public ReplicaLogDirs(AdminContext context) {
        this.context = context;
    }

    public AlterReplicaLogDirsResponseData alter(AlterReplicaLogDirsRequestData request) {
        Map<String, AlterReplicaLogDirTopicResult> results = new LinkedHashMap<>();
        List<TopicPartition> refused = new ArrayList<>();
        request.dirs().forEach(dir -> {
            LogDirectory target = directory(dir.path());
            dir.topics().forEach(topic -> topic.partitions().forEach(index -> {
                TopicPartition partition = new TopicPartition(topic.name(), index);
                Errors error = check(partition, target);
                if (error == Errors.INVALID_REPLICA_ASSIGNMENT) {
                    refused.add(partition);
                }
                results.computeIfAbsent(topic.name(), name -> new AlterReplicaLogDirTopicResult().setTopicName(name)).partitions()
                        .add(new AlterReplicaLogDirPartitionResult().setPartitionIndex(index).setErrorCode(error.code()));
            }));
        });
        if (!refused.isEmpty()) { // the response has no field for a message
            LOG.log(Level.WARNING, "Refusing to move {0} replica(s), such as {1}, to another log directory of this broker: Milena cannot do that. "
                    + "They stay where they are; moves between brokers are not affected. Use \"any\" for log_dirs in the reassignment file",
                    String.valueOf(refused.size()), refused.get(0));
        }
        return new AlterReplicaLogDirsResponseData().setResults(List.copyOf(results.values()));
    }

    /** By the path that DescribeLogDirs returns; null if there is none. */
    private LogDirectory directory(String path) {
        return context.logs().directories().stream().filter(each -> each.path().toAbsolutePath().toString().equals(new File(path).getPath()))
                .findAny().orElse(null);
    }

    private Errors check(TopicPartition partition, LogDirectory target) {
        if (target == null) {
            return Errors.LOG_DIR_NOT_FOUND;
        }
        TopicImage topic = context.image().topic(partition.topic());
        if (topic == null || partition.partition() < 0 || partition.partition() >= topic.partitions().size()) {
            return Errors.UNKNOWN_TOPIC_OR_PARTITION;
        }
        PartitionLog log = context.logs().log(partition).orElse(null);
        if (!target.online() || context.logs().failure(partition).isPresent() || log != null && !log.directory().online()) {
            return Errors.KAFKA_STORAGE_ERROR;
        }
        if (log == null) {
            return Errors.REPLICA_NOT_AVAILABLE;
        }
        return log.directory() == target ? Errors.NONE : Errors.INVALID_REPLICA_ASSIGNMENT;
    }
}
