package org.milena.broker.backup.restore;

import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.milena.broker.backup.format.BackupException;
import org.milena.broker.backup.format.Catalog;
import org.milena.broker.backup.format.Decoder;
import org.milena.broker.backup.format.Encoder;
import org.milena.broker.backup.format.PartitionId;
import org.milena.broker.backup.format.PointId;
import org.milena.broker.backup.format.Snapshot;
import org.milena.broker.log.Disk;
import org.milena.broker.metadata.Restore;

/**
 * What a restore has done to a node's log directories. It is a file in the first of them, from before the first change until the server has seen the
 * metadata imported. Each log has a prefix of its copy in {@code point}, or does not exist.
 *
 * @param fromNumber while the point is not reached: no earlier one has records that the logs lack
 * @param ready      null until the server may start
 * @param allowsInsecure whether the operator has accepted that the node is less protected than the point's cluster
 * @param hasGaps    whether the operator has accepted a loss, so that the logs may lack records of the point
 */
record RestoreState(String clusterId, Nodes nodes, List<String> logDirs, Phase phase, Snapshot point, long fromNumber, Ready ready,
                    boolean hasGaps, boolean allowsInsecure) {

    /** How far the logs are. */
    enum Phase {
        /** The directories were empty, and have never had a whole point. */
        FILLING,
        /** They had another point before. */
        MOVING,
        /** They have the point, durably. */
        REACHED,
        /** They had the point, and the logs that do not lead to the next one are being deleted. */
        LEAVING
    }

    /**
     * The end of a restore.
     *
     * @param tip        the bucket's {@link PointFinder.Tip} then, by which the server notices that another cluster has run since
     * @param generation the latest in the bucket, as far as it was known
     */
    record Ready(Restore.Mode mode, String tip, long generation) {
    }

    static final String NAME = "milena-restore";

    static Optional<RestoreState> read(Disk disk, List<Path> logDirs) {
        return logDirs.stream().map(directory -> directory.resolve(NAME)).filter(disk::exists).findFirst().map(file -> {
            try {
                return decode(Decoder.unseal("The file " + file, disk.readAll(file)));
            } catch (IOException e) {
                throw new BackupException("The file " + file + " cannot be read: " + e.getMessage(), e);
            }
        });
    }

    private static RestoreState decode(Decoder in) {
        String clusterId = in.text();
        Nodes nodes = new Nodes(in.map(in::integer, in::text));
        List<String> logDirs = in.list(in::text);
        Phase phase = Phase.valueOf(in.text());
        Snapshot point = Snapshot.read(in);
        long fromNumber = in.number();
        Ready ready = in.nullable(() -> decodeReady(in));
        boolean hasGaps = in.hasMore() && in.flag();
        boolean allowsInsecure = in.hasMore() && in.flag();
        return new RestoreState(clusterId, nodes, logDirs, phase, point, fromNumber, ready, hasGaps, allowsInsecure);
    }

    private static Ready decodeReady(Decoder in) {
        Restore.Mode mode = Restore.Mode.valueOf(in.text());
        String tip = in.text();
        long generation = in.number();
        return new Ready(mode, tip, generation);
    }

    static List<String> names(List<Path> logDirs) {
        return logDirs.stream().map(Path::toString).toList();
    }

    void write(Disk disk, List<Path> directories) throws IOException {
        Encoder out = new Encoder().text(clusterId);
        out.map(nodes.racks(), node -> out.number(node), out::text).list(logDirs, out::text).text(phase.name());
        point.write(out);
        out.number(fromNumber).nullable(ready, end -> out.text(end.mode.name()).text(end.tip).number(end.generation)).flag(hasGaps)
                .flag(allowsInsecure);
        disk.createDirectories(directories.get(0));
        disk.replace(directories.get(0).resolve(NAME), out.seal(), true);
    }

    RestoreState with(Phase nextPhase, Snapshot nextPoint, long nextFromNumber) {
        return new RestoreState(clusterId, nodes, logDirs, nextPhase, nextPoint, nextFromNumber, null, hasGaps, allowsInsecure);
    }

    RestoreState with(Ready end, boolean acceptsInsecure) {
        return new RestoreState(clusterId, nodes, logDirs, phase, point, fromNumber, end, hasGaps, acceptsInsecure);
    }

    RestoreState withGaps() {
        return new RestoreState(clusterId, nodes, logDirs, phase, point, fromNumber, ready, true, allowsInsecure);
    }

    boolean isAt(PointId id) {
        return phase == Phase.REACHED && point.id().equals(id);
    }

    /** Whether the logs that exist have all their records of the point. */
    boolean hasWholeLogs() {
        return phase == Phase.REACHED || phase == Phase.LEAVING;
    }

    /** The partitions of a point that have a replica on a node, with their topics. */
    Map<PartitionId, Catalog.Topic> replicasOf(int node, Snapshot of) {
        Map<PartitionId, Catalog.Topic> replicas = new LinkedHashMap<>();
        of.catalog().topics().forEach(topic -> topic.partitionIds().filter(id -> nodes.replicas(topic, id.index()).contains(node))
                .forEach(id -> replicas.put(id, topic)));
        return replicas;
    }
}
