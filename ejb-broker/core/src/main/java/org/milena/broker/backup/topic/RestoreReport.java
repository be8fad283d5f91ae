package org.milena.broker.backup.topic;

import java.util.List;
import java.util.Map;
import org.apache.kafka.common.Uuid;
import org.milena.broker.backup.format.Decoder;
import org.milena.broker.backup.format.Encoder;
import org.milena.broker.group.OffsetsTopic;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.metadata.MetadataImage.PartitionImage;
import org.milena.broker.metadata.MetadataImage.TopicImage;
import org.milena.broker.metadata.TopicRestore.Stage;

/**
 * How far one broker has come in a stage.
 *
 * @param stage      {@link Stage#FAILED} if it cannot go on
 * @param partitions those that it leads of the {@link #partitionsOf stage's topic}, by index
 * @param problem    empty if there is none
 */
record RestoreReport(Uuid topicId, int broker, Stage stage, Map<Integer, Progress> partitions, String problem) {

    /** It counts only while the partition has this leader epoch, because another leader may lack records. */
    record Progress(int leaderEpoch, long restored, boolean isDone) {
    }

    /** The partitions whose leaders do the work of a stage. */
    static List<PartitionImage> partitionsOf(Stage stage, TopicImage restored, MetadataImage image) {
        TopicImage topic = stage == Stage.RECORDS ? restored : image.topic(OffsetsTopic.NAME);
        return topic == null ? List.of() : topic.partitions();
    }

    byte[] toBytes() {
        Encoder out = new Encoder().uuid(topicId).number(broker).text(stage.name());
        return out.map(partitions, index -> out.number(index), each -> out.number(each.leaderEpoch).number(each.restored).flag(each.isDone))
                .text(problem).toBytes();
    }

    static RestoreReport read(Decoder in) {
        Uuid topicId = in.uuid();
        int broker = in.integer();
        Stage stage = Stage.valueOf(in.text());
        Map<Integer, Progress> partitions = in.map(in::integer, () -> readProgress(in));
        String problem = in.text();
        return new RestoreReport(topicId, broker, stage, partitions, problem);
    }

    private static Progress readProgress(Decoder in) {
        int leaderEpoch = in.integer();
        long restored = in.number();
        boolean isDone = in.flag();
        return new Progress(leaderEpoch, restored, isDone);
    }
}
