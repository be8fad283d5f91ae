import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * Measures failover in a cluster of brokers 1 to 3: the time from killing or suspending a partition's leader to the next acknowledged record.
 *
 * <p>Arguments: BOOTSTRAP PID,PID,PID KILL|STOP leader|controller. Prints the id of the broker that got the signal, and the time in milliseconds.
 */
public final class Failover {

    private static final int NODES = 3;

    public static void main(String[] arguments) throws Exception {
        Properties configs = new Properties();
        configs.put("bootstrap.servers", arguments[0]);
        String signal = arguments[2];
        String topic = "failover-" + System.nanoTime();
        int victim;
        try (Admin admin = Admin.create(configs)) {
            while (admin.describeCluster().nodes().get().size() < NODES) {
                TimeUnit.MILLISECONDS.sleep(100);
            }
            victim = arguments[3].equals("controller") ? controller(admin) : next(controller(admin));
            admin.createTopics(List.of(new NewTopic(topic, Map.of(0, List.of(victim, next(victim), next(next(victim)))))
                    .configs(Map.of("min.insync.replicas", "2")))).all().get();
            while (!isInSync(admin, topic, victim)) {
                TimeUnit.MILLISECONDS.sleep(100);
            }
        }
        if (signal.equals("STOP")) { // By default, a producer waits 30 s for a hung broker, however fast the cluster fails over.
            configs.putAll(Map.of("request.timeout.ms", "1000", "socket.connection.setup.timeout.ms", "1000"));
        }
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(configs, new StringSerializer(), new StringSerializer())) {
            long warmUpEnd = System.nanoTime() + TimeUnit.SECONDS.toNanos(5);
            for (int record = 0; record < 300 && System.nanoTime() - warmUpEnd < 0; record++) {
                producer.send(new ProducerRecord<>(topic, "before")).get();
            }
            long startNanos = System.nanoTime();
            new ProcessBuilder("kill", "-" + signal, arguments[1].split(",")[victim - 1]).inheritIO().start().waitFor();
            producer.send(new ProducerRecord<>(topic, "after")).get();
            System.out.println(victim + " " + TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos));
        }
    }

    private static int next(int node) {
        return node % NODES + 1;
    }

    /** Apache Kafka reports a random broker as the controller, and the active controller as the quorum leader. Milena 0.3 lacks DescribeQuorum. */
    private static int controller(Admin admin) throws Exception {
        try {
            return admin.describeMetadataQuorum().quorumInfo().get().leaderId();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof UnsupportedVersionException) {
                return admin.describeCluster().controller().get().id();
            }
            throw e;
        }
    }

    private static boolean isInSync(Admin admin, String topic, int leader) throws Exception {
        try {
            TopicPartitionInfo partition = admin.describeTopics(List.of(topic)).allTopicNames().get().get(topic).partitions().get(0);
            return partition.isr().size() == NODES && partition.leader() != null && partition.leader().id() == leader;
        } catch (ExecutionException e) {
            if (e.getCause() instanceof UnknownTopicOrPartitionException) {
                return false;
            }
            throw e;
        }
    }
}
