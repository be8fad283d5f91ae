package org.milena.broker.group.streams;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.milena.broker.group.record.TaskId;
import org.milena.broker.group.record.Tasks;

/**
 * Computes the target assignment of a Streams group. The result depends only on the input.
 *
 * <p>Active tasks are divided among the processes in proportion to their threads, and evenly among the threads of a process. Within those quotas a
 * task stays with its thread, or else goes to a process that has its state. The standbys of a stateful task go to other processes: first those that
 * differ in the rack-aware tags, then those that have the state, then the least loaded.
 */
final class StickyTaskAssignor {

    static final String NAME = "sticky";

    /**
     * A member as the assignor sees it.
     *
     * @param previous   its last target
     * @param localState the tasks for which it has reported a state directory
     */
    record Candidate(String memberId, String processId, Map<String, String> tags, Tasks previous, Set<TaskId> localState) {
    }

    /** A thread, with its new tasks. */
    private static final class Slot {
        private final Candidate member;
        private final Instance instance;
        private final SortedSet<TaskId> active = new TreeSet<>();
        private final SortedSet<TaskId> standby = new TreeSet<>();
        private int quota;

        Slot(Candidate member, Instance instance) {
            this.member = member;
            this.instance = instance;
        }

        int load() {
            return active.size() + standby.size();
        }

        boolean hasRoom() {
            return active.size() < quota;
        }
    }

    /** A process, with its threads. */
    private static final class Instance {
        private final String id;
        private final List<Slot> slots = new ArrayList<>();
        private int load;

        Instance(String id) {
            this.id = id;
        }

        double loadPerThread() {
            return (double) load / slots.size();
        }

        int previousActive() {
            return slots.stream().mapToInt(slot -> slot.member.previous().active().size()).sum();
        }

        String tag(String key) {
            return slots.get(0).member.tags().get(key);
        }
    }

    private final List<Slot> slots = new ArrayList<>();
    private final SortedMap<String, Instance> instances = new TreeMap<>();
    private final TreeSet<Instance> byLoad = new TreeSet<>(Comparator.comparingDouble(Instance::loadPerThread).thenComparing(each -> each.id));
    /** The threads that have a task's state, the most recent state first. */
    private final Map<TaskId, List<Slot>> withState = new HashMap<>();
    private final Map<TaskId, Slot> owners = new HashMap<>();

    private StickyTaskAssignor(Collection<Candidate> members) {
        for (Candidate member : members) {
            Instance instance = instances.computeIfAbsent(member.processId(), Instance::new);
            Slot slot = new Slot(member, instance);
            instance.slots.add(slot);
            slots.add(slot);
        }
        byLoad.addAll(instances.values());
        for (Function<Candidate, Set<TaskId>> state : List.<Function<Candidate, Set<TaskId>>>of(member -> member.previous().active(),
                member -> member.previous().standby(), Candidate::localState)) {
            slots.forEach(slot -> state.apply(slot.member).forEach(task -> withState.computeIfAbsent(task, id -> new ArrayList<>(2)).add(slot)));
        }
    }

    /**
     * @param members at least one
     * @param tasks   sorted
     * @param tagKeys the client tags across whose values the replicas of a task are spread
     * @return the target of each member, by member id
     */
    static Map<String, Tasks> assign(Collection<Candidate> members, List<TaskId> tasks, Predicate<TaskId> isStateful, int standbyReplicas,
                                     List<String> tagKeys) {
        StickyTaskAssignor assignor = new StickyTaskAssignor(members);
        assignor.setQuotas(tasks.size());
        assignor.assignActive(tasks);
        assignor.assignStandbys(tasks.stream().filter(isStateful).toList(), standbyReplicas, tagKeys);
        Map<String, Tasks> targets = new HashMap<>();
        assignor.slots.forEach(slot -> targets.put(slot.member.memberId(), new Tasks(slot.active, slot.standby)));
        return targets;
    }

    /** Where a share is no whole number, it is rounded up for those that have the most tasks to keep. */
    private void setQuotas(int taskCount) {
        ToIntFunction<Instance> share = instance -> (int) ((long) taskCount * instance.slots.size() / slots.size());
        int leftover = taskCount - instances.values().stream().mapToInt(share).sum();
        Set<Instance> roundedUp = instances.values().stream().filter(instance -> (long) taskCount * instance.slots.size() % slots.size() != 0)
                .sorted(Comparator.comparingInt(instance -> share.applyAsInt(instance) - instance.previousActive()))
                .limit(leftover).collect(Collectors.toSet());
        for (Instance instance : instances.values()) {
            int quota = share.applyAsInt(instance) + (roundedUp.contains(instance) ? 1 : 0);
            List<Slot> threads = instance.slots.stream().sorted(Comparator.comparingInt(slot -> -slot.member.previous().active().size())).toList();
            for (int i = 0; i < threads.size(); i++) {
                threads.get(i).quota = quota / threads.size() + (i < quota % threads.size() ? 1 : 0);
            }
        }
    }

    private void assignActive(List<TaskId> tasks) {
        // In this order, a thread that must give up tasks keeps some of each subtopology.
        List<TaskId> byPartition = tasks.stream().sorted(Comparator.comparingInt(TaskId::partition)).toList();
        assignEach(byPartition, task -> stateOf(task).filter(slot -> slot.member.previous().active().contains(task)));
        assignEach(byPartition, task -> stateOf(task).flatMap(slot -> Stream.concat(Stream.of(slot), slot.instance.slots.stream())));
        // The rest is dealt out in turns, so that each subtopology is spread over the processes.
        Deque<Slot> turns = new ArrayDeque<>();
        for (int thread = 0, added = 1; added > 0; thread++) {
            added = 0;
            for (Instance instance : instances.values()) {
                if (thread < instance.slots.size()) {
                    turns.add(instance.slots.get(thread));
                    added++;
                }
            }
        }
        assignEach(tasks, task -> {
            while (!turns.element().hasRoom()) {
                turns.remove();
            }
            turns.add(turns.element());
            return Stream.of(turns.remove());
        });
    }

    /** Gives each task that has no owner yet to the first of its candidates that has room. */
    private void assignEach(List<TaskId> tasks, Function<TaskId, Stream<Slot>> candidates) {
        for (TaskId task : tasks) {
            if (!owners.containsKey(task)) {
                candidates.apply(task).filter(Slot::hasRoom).findFirst().ifPresent(slot -> {
                    owners.put(task, slot);
                    add(slot, slot.active, task);
                });
            }
        }
    }

    private void assignStandbys(List<TaskId> stateful, int wanted, List<String> tagKeys) {
        int replicas = Math.min(wanted, instances.size() - 1);
        long maxLoad = (owners.size() + (long) stateful.size() * replicas + slots.size() - 1) / slots.size();
        Map<TaskId, List<Instance>> hosts = new HashMap<>();
        stateful.forEach(task -> hosts.put(task, new ArrayList<>(List.of(owners.get(task).instance))));
        // All existing standbys are kept before the first new one is placed, which might otherwise take their room.
        for (boolean onlyWithState : List.of(true, false)) {
            for (TaskId task : stateful) {
                List<Instance> used = hosts.get(task);
                while (used.size() <= replicas) {
                    Instance best = mostDiverse(used, tagKeys);
                    int diversity = diversity(best, used, tagKeys);
                    Slot slot = stateOf(task).filter(each -> each.load() < maxLoad && !used.contains(each.instance)
                            && diversity(each.instance, used, tagKeys) == diversity).findFirst().orElse(null);
                    if (slot == null && onlyWithState) {
                        break;
                    }
                    slot = slot != null ? slot : Collections.min(best.slots, Comparator.comparingInt(Slot::load));
                    used.add(slot.instance);
                    add(slot, slot.standby, task);
                }
            }
        }
    }

    /** The least loaded of the unused processes that differ from the used ones in the most tags. */
    private Instance mostDiverse(List<Instance> used, List<String> tagKeys) {
        Instance best = null;
        int bestDiversity = -1;
        for (Iterator<Instance> all = byLoad.iterator(); all.hasNext() && bestDiversity < tagKeys.size();) {
            Instance instance = all.next();
            int diversity = used.contains(instance) ? -1 : diversity(instance, used, tagKeys);
            if (diversity > bestDiversity) {
                best = instance;
                bestDiversity = diversity;
            }
        }
        return best;
    }

    private static int diversity(Instance instance, List<Instance> used, List<String> tagKeys) {
        return (int) tagKeys.stream().filter(key -> used.stream().noneMatch(other -> Objects.equals(other.tag(key), instance.tag(key)))).count();
    }

    private Stream<Slot> stateOf(TaskId task) {
        return withState.getOrDefault(task, List.of()).stream();
    }

    private void add(Slot slot, Set<TaskId> role, TaskId task) {
        role.add(task);
        byLoad.remove(slot.instance);
        slot.instance.load++;
        byLoad.add(slot.instance);
    }
}
