import org.springframework.kafka.test.EmbeddedKafkaKraftBroker;

/** Spring's side of test-broker.sh. The argument is the time at which the JVM was launched. */
public final class OnSpring {

    public static void main(String[] arguments) throws Exception {
        EmbeddedKafkaKraftBroker broker = new EmbeddedKafkaKraftBroker(1, 1, FirstRecord.TOPIC);
        // As in milena-test.
        broker.brokerProperty("offsets.topic.num.partitions", "1");
        broker.brokerProperty("group.initial.rebalance.delay.ms", "0");
        broker.afterPropertiesSet();
        try {
            FirstRecord.measure(Long.parseLong(arguments[0]), broker.getBrokersAsString());
        } finally {
            broker.destroy();
        }
    }
}
