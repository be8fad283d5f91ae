package org.milena.broker.cluster;

import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import java.util.function.Function;
import org.milena.broker.backup.format.PointHeader;
import org.milena.broker.backup.format.PointId;
import org.milena.broker.backup.format.Snapshot;

/** A second site whose nodes follow the recovery points, with crashes and a failing bucket. */
final class SimStandby {

    final SimCluster site;
    final List<SimTool> tools;

    private final Random random;
    private final Consumer<String> counter;

    SimStandby(SimCluster site, Consumer<String> counter) {
        this.site = site;
        this.random = site.random;
        this.counter = counter;
        tools = site.nodes.stream().map(machine -> new SimTool(site, machine, counter)).toList();
    }

    /** Lets one node poll, and perhaps compact. The bucket must have a chain. */
    void step(CommitTimeline timeline) {
        SimTool tool = tools.get(random.nextInt(tools.size()));
        tool.withFaults(() -> tool.standby().poll(tool.finder()));
        if (random.nextInt(4) == 0) {
            tool.withFaults(tool::compact);
        }
        if (random.nextInt(8) == 0) {
            checkWithoutBucket(tool, timeline);
        }
    }

    /** A copy of the node's disk must reach each point that the node offers. */
    private void checkWithoutBucket(SimTool tool, CommitTimeline timeline) {
        List<PointHeader> available = tool.standby().available().stream().filter(timeline::covers).toList();
        if (!available.isEmpty()) {
            SimCluster copy = SimCluster.site(random, site.nodes.size(), site.configOverrides, new SimBucket(site.world, random));
            SimTool other = new SimTool(copy, copy.node(tool.machine.id), counter);
            other.machine.copyFrom(tool.machine);
            PointId wanted = available.get(random.nextInt(available.size())).id();
            RestoredLogs.check(copy, other.machine, other.complete(() -> other.standby().stopWithoutBucket(wanted)), timeline, false);
            counter.accept("checks of a standby node");
        }
    }

    /** Lets each node download all that the bucket has. */
    void catchUp() {
        for (SimTool tool : tools) {
            for (List<PointHeader> before = null; !tool.standby().available().equals(before);) {
                before = tool.standby().available();
                tool.standby().poll(tool.finder());
            }
        }
    }

    /** After a promotion. */
    Snapshot stop(CommitTimeline timeline) {
        return stop(tool -> tool.standby().poll(tool.finder()).orElseThrow(), timeline, true);
    }

    /** At the last point that all nodes have. */
    Snapshot stopWithoutBucket(CommitTimeline timeline) {
        PointId common = tools.get(0).standby().available().stream()
                .filter(header -> tools.stream().allMatch(tool -> tool.standby().available().contains(header)))
                .max(Comparator.comparingLong(PointHeader::timeMs))
                .orElseThrow(() -> new AssertionError("No common point: " + tools.stream().map(tool -> tool.standby().available()).toList())).id();
        return stop(tool -> tool.standby().stopWithoutBucket(common), timeline, false);
    }

    private Snapshot stop(Function<SimTool, Snapshot> command, CommitTimeline timeline, boolean hasBucket) {
        List<Snapshot> points = tools.stream().map(tool -> tool.complete(() -> command.apply(tool))).toList();
        tools.forEach(tool -> RestoredLogs.check(site, tool.machine, points.get(0), timeline, hasBucket));
        return points.get(0);
    }
}
