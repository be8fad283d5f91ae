import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.DirectoryId;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.metadata.PartitionRecord;
import org.apache.kafka.common.metadata.TopicRecord;
import org.apache.kafka.metadata.storage.Formatter;
import org.apache.kafka.server.common.ApiMessageAndVersion;
import org.apache.kafka.server.common.EligibleLeaderReplicasVersion;
import org.apache.kafka.server.common.MetadataVersion;

/**
 * Formats the metadata directory of Apache Kafka's node 1 with existing topics, because Kafka sets a log aside whose topic id it does not know. It
 * runs on Kafka's class path. The arguments are the directory, the cluster id, the leader epoch, and NAME:ID:PARTITIONS for each topic.
 */
public final class FormatForRestore {

    private static final List<Integer> NODE = List.of(1);

    private FormatForRestore() {
    }

    public static void main(String[] arguments) throws Exception {
        List<ApiMessageAndVersion> records = new ArrayList<>();
        for (String topic : List.of(arguments).subList(3, arguments.length)) {
            String[] parts = topic.split(":");
            Uuid id = Uuid.fromString(parts[1]);
            records.add(new ApiMessageAndVersion(new TopicRecord().setName(parts[0]).setTopicId(id), (short) 0));
            for (int index = 0; index < Integer.parseInt(parts[2]); index++) {
                records.add(new ApiMessageAndVersion(new PartitionRecord().setTopicId(id).setPartitionId(index).setReplicas(NODE).setIsr(NODE)
                        .setDirectories(List.of(DirectoryId.UNASSIGNED)).setLeader(-1).setLeaderEpoch(Integer.parseInt(arguments[2]))
                        .setPartitionEpoch(0), (short) 1));
            }
        }
        // With eligible leader replicas, Kafka would elect no broker whose last shutdown it does not know.
        new Formatter().setNodeId(NODE.get(0)).setClusterId(arguments[1]).addDirectory(arguments[0]).setMetadataLogDirectory(arguments[0])
                .setControllerListenerName("CONTROLLER").setReleaseVersion(MetadataVersion.LATEST_PRODUCTION)
                .setFeatureLevel(EligibleLeaderReplicasVersion.FEATURE_NAME, (short) 0).setAdditionalBootstrapRecords(records).run();
    }
}
