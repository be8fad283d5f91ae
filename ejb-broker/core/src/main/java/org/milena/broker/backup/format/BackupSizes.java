package org.milena.broker.backup.format;

/**
 * The sizes in which a backup works. None of them is part of the format.
 *
 * @param runBytes   of the batches that are verified together; a larger batch is a run of its own
 * @param roundBytes that a broker uploads for one point. A broker that has more makes the point partial, and the next follows at once
 * @param chainBytes that may follow a chain's base, however small that is, before a new chain begins
 */
public record BackupSizes(int runBytes, int packBytes, long roundBytes, long chainBytes) {

    public static final BackupSizes DEFAULT = new BackupSizes(1 << 20, 64 << 20, 1L << 30, 1L << 30);
}
