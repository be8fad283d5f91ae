package org.milena.broker.share;

import java.io.IOException;
import java.util.function.BooleanSupplier;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.errors.CorruptRecordException;
import org.milena.broker.log.LogRead;

/** Reads the headers of a backlog for the {@link LookAhead}, without admitting its records. Blocks on the disk. */
record BacklogScanner(SharePartition share) {

    /** Scans the batches of a read, which begin at the offset, or as many as time allows. Returns the number of their bytes. */
    int scan(LogRead read, long offset, BooleanSupplier timeIsUp) throws IOException {
        BatchScanner batch = new BatchScanner(read, offset);
        boolean goesOn = true;
        while (goesOn && batch.next()) {
            InspectedRecords inspected = inspect(batch, Math.max(offset, batch.firstOffset()), timeIsUp);
            share.step(records -> records.unfinished().lookAhead.scanned(inspected));
            goesOn = inspected.lastOffset() == batch.lastOffset() && !timeIsUp.getAsBoolean();
        }
        return batch.position() + (goesOn ? 0 : batch.size());
    }

    /** A damaged batch counts as empty. The fetch that reaches it reports it. */
    private InspectedRecords inspect(BatchScanner batch, long first, BooleanSupplier timeIsUp) throws IOException {
        if (batch.isControl()) {
            return new InspectedRecords(first, batch.lastOffset());
        }
        try (BatchRecords records = new BatchRecords(batch.copy())) {
            return InspectedRecords.read(records, share.partition().topicId(), share.partition().topicPartition().partition(), first,
                    batch.lastOffset(), InspectedRecords.Criteria.NONE, timeIsUp);
        } catch (InvalidRecordException | CorruptRecordException e) {
            return new InspectedRecords(first, batch.lastOffset());
        }
    }
}
