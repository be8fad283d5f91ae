package org.milena.broker.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.milena.broker.log.PowerCutBroker.T;
import static org.milena.broker.log.PowerCutBroker.U;

import java.util.List;
import java.util.Random;
import java.util.Set;
import org.apache.kafka.common.errors.KafkaStorageException;
import org.apache.kafka.common.message.EndTxnResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A transaction with a topic that flushes every record, and one that flushes none, through a power cut at each operation of the disk. */
class FlushedTransactionTest {

    private static final int SEEDS = 3;

    @ParameterizedTest
    @ValueSource(ints = {0, 2})
    void anAcknowledgedCommitSurvivesAndNoTransactionIsHalfCommitted(int version) {
        boolean wasCut = true;
        for (int operation = 0; wasCut; operation++) {
            for (int seed = 0; seed < SEEDS; seed++) {
                wasCut = run(version, operation, seed == 0 ? PrepareCrashTest.NOTHING : new Random(31L * operation + seed));
            }
        }
    }

    /** Returns false if both transactions had ended before the operation. */
    private static boolean run(int version, int operation, Random survivors) {
        PowerCutBroker broker = new PowerCutBroker();
        broker.coordinator().setFlushedTopics(T.topic()::equals);
        long producer = broker.init("id");
        broker.flush();
        broker.cutBefore(operation);
        short epoch = 0;
        int acknowledged = 0;
        while (acknowledged < 2 && sendBoth(broker, producer, epoch, version == 0 ? acknowledged : 0, version)) {
            EndTxnResponseData response = broker.commit("id", producer, epoch, version);
            if (response == null || response.errorCode() != 0) {
                break;
            }
            epoch = version == 0 ? epoch : response.producerEpoch();
            acknowledged++;
        }
        boolean wasCut = broker.wasCut();
        broker.powerCut(survivors);
        broker.start();
        broker.advance(PowerCutBroker.TIMEOUT_MS + 20_000);

        List<String> first = broker.committed(T);
        assertThat(first).as("a cut before operation %d", operation).hasSizeGreaterThanOrEqualTo(acknowledged).isEqualTo(broker.committed(U));
        return wasCut;
    }

    private static boolean sendBoth(PowerCutBroker broker, long producer, short epoch, int sequence, int version) {
        String value = epoch + "/" + sequence;
        if (version == 0 && broker.call(() -> broker.coordinator().addPartitions("id", producer, epoch, Set.of(T, U), (short) 0)) != Errors.NONE) {
            return false;
        }
        if (!broker.send(T, "id", producer, epoch, sequence, value)) {
            return false;
        }
        try {
            broker.flush(T);
        } catch (KafkaStorageException powerIsOff) {
            return false;
        }
        return broker.send(U, "id", producer, epoch, sequence, value);
    }
}
