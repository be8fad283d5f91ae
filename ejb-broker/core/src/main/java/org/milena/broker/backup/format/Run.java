package org.milena.broker.backup.format;

/** The unchanged record batches of a partition between two offsets. The first batch may begin before {@code from}, or after it if it is compacted. */
public record Run(PartitionId partition, long from, long end, Extent extent) {

    public void write(Encoder out) {
        partition.write(out);
        out.number(from).number(end);
        extent.write(out);
    }

    public static Run read(Decoder in) {
        PartitionId partition = PartitionId.read(in);
        long from = in.number();
        long end = in.number();
        Extent extent = Extent.read(in);
        return new Run(partition, from, end, extent);
    }
}
