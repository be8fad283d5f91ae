package org.milena.broker.backup;

import java.util.Map;
import org.milena.broker.backup.format.Copy;
import org.milena.broker.backup.format.Decoder;
import org.milena.broker.backup.format.Encoder;
import org.milena.broker.backup.format.PartitionId;
import org.milena.broker.backup.format.Point;
import org.milena.broker.backup.format.PointId;

/**
 * What a leader is to continue.
 *
 * @param point  the one to be written
 * @param copies of the partitions that the broker leads, at the point before
 */
record Plan(PointId point, Map<PartitionId, Copy> copies) {

    void write(Encoder out) {
        point.write(out);
        Point.writeCopies(out, copies);
    }

    static Plan read(Decoder in) {
        return new Plan(PointId.read(in), Point.readCopies(in));
    }
}
