package org.milena.broker.group.streams;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.milena.broker.group.record.TaskId;
import org.milena.broker.group.record.Tasks;
import org.milena.broker.group.streams.StickyTaskAssignor.Candidate;
import org.milena.testing.Seeds;

/** Balance, stickiness and the placement of standbys. Subtopology 0 is stateful. */
class StickyTaskAssignorTest {

    private static final Predicate<TaskId> STATEFUL = task -> task.subtopologyId().equals("0");

    @Test
    void everyAssignmentIsCompleteBalancedAndStable() {
        Seeds.forEach(200, 20_000, random -> {
            List<TaskId> tasks = tasks(1 + random.nextInt(3), 1 + random.nextInt(12));
            int standbys = random.nextInt(3);
            Map<String, Tasks> targets = Map.of();
            for (int round = 0; round < 4; round++) {
                List<String> members = IntStream.range(0, 16).filter(index -> index == 0 || random.nextBoolean())
                        .mapToObj(index -> index % 4 + "/" + index).toList();
                targets = assign(members, targets, tasks, standbys);
                check(targets, tasks, standbys);
                Map<String, Tasks> again = assign(members, targets, tasks, standbys);
                targets.forEach((member, own) -> assertThat(again.get(member).active()).isEqualTo(own.active()));
            }
        });
    }

    @Test
    void aNewProcessTakesOnlyItsShareAndTheOldOwnerKeepsTheStandby() {
        List<TaskId> tasks = tasks(1, 4);
        Map<String, Tasks> alone = assign(List.of("a/1", "a/2", "a/3", "a/4"), Map.of(), tasks, 1);

        Map<String, Tasks> both = assign(List.of("a/1", "a/2", "a/3", "a/4", "b/1", "b/2", "b/3", "b/4"), alone, tasks, 1);

        check(both, tasks, 1);
        alone.forEach((member, before) -> assertThat(both.get(member).all()).containsAll(before.active()));
    }

    @Test
    void theTasksOfALostProcessGoToTheirStandbys() {
        List<TaskId> tasks = tasks(1, 3);
        Map<String, Tasks> before = assign(List.of("a/1", "b/1", "c/1"), Map.of(), tasks, 1);
        String standby = before.get("a/1").standby().containsAll(before.get("c/1").active()) ? "a/1" : "b/1";

        Map<String, Tasks> after = assign(List.of("a/1", "b/1"), before, tasks, 1);

        assertThat(after.get(standby).active()).containsAll(before.get("c/1").active());
    }

    @Test
    void aRestartedProcessGetsTheTasksWhoseStateItReports() {
        List<TaskId> tasks = tasks(1, 2);

        Map<String, Tasks> targets = StickyTaskAssignor.assign(List.of(new Candidate("a", "a", Map.of(), Tasks.NONE, Set.of(tasks.get(1))),
                new Candidate("b", "b", Map.of(), Tasks.NONE, Set.of())), tasks, STATEFUL, 0, List.of());

        assertThat(targets.get("a").active()).containsExactly(tasks.get(1));
    }

    @Test
    void standbysGoToAnotherZone() {
        List<Candidate> members = Stream.of("east1", "east2", "east3", "west1")
                .map(id -> new Candidate(id, id, Map.of("zone", id.substring(0, 4)), Tasks.NONE, Set.of())).toList();

        Map<String, Tasks> targets = StickyTaskAssignor.assign(members, tasks(1, 8), STATEFUL, 1, List.of("zone"));

        assertThat(targets.get("west1").all()).hasSize(8);
    }

    private static void check(Map<String, Tasks> targets, List<TaskId> tasks, int standbys) {
        Map<String, List<Tasks>> byProcess = new HashMap<>();
        targets.forEach((member, own) -> byProcess.computeIfAbsent(process(member), id -> new ArrayList<>()).add(own));
        assertThat(targets.values().stream().flatMap(own -> own.active().stream())).containsExactlyInAnyOrderElementsOf(tasks);
        double perThread = (double) tasks.size() / targets.size();
        targets.values().forEach(own -> assertThat(Math.abs(own.active().size() - perThread)).isLessThan(1));
        byProcess.values().forEach(threads -> {
            assertThat(threads.stream().flatMap(Tasks::all)).doesNotHaveDuplicates();
            assertThat(Math.abs(threads.stream().mapToInt(own -> own.active().size()).sum() - perThread * threads.size())).isLessThan(1);
        });
        tasks.forEach(task -> assertThat(targets.values().stream().filter(own -> own.standby().contains(task)))
                .hasSize(STATEFUL.test(task) ? Math.min(standbys, byProcess.size() - 1) : 0));
    }

    /** @param members as {@code process/thread} */
    private static Map<String, Tasks> assign(List<String> members, Map<String, Tasks> previous, List<TaskId> tasks, int standbys) {
        return StickyTaskAssignor.assign(members.stream().map(id -> new Candidate(id, process(id), Map.of(), previous.getOrDefault(id, Tasks.NONE),
                Set.of())).toList(), tasks, STATEFUL, standbys, List.of());
    }

    private static String process(String member) {
        return member.split("/")[0];
    }

    private static List<TaskId> tasks(int subtopologies, int partitions) {
        return IntStream.range(0, subtopologies * partitions).mapToObj(index -> new TaskId(String.valueOf(index / partitions), index % partitions))
                .toList();
    }
}
