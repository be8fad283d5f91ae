import org.milena.test.TestBroker;

/** Milena's side of test-broker.sh. The argument is the time at which the JVM was launched. */
public final class OnMilena {

    public static void main(String[] arguments) throws Exception {
        try (TestBroker broker = TestBroker.start()) {
            broker.createTopic(FirstRecord.TOPIC, 1);
            FirstRecord.measure(Long.parseLong(arguments[0]), broker.bootstrapServers());
        }
    }
}
