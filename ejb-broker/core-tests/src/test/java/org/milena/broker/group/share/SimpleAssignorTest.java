package org.milena.broker.group.share;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.milena.broker.group.record.ShareGroupValue;
import org.milena.broker.metadata.MetadataImage;
import org.milena.testing.Seeds;

/** The assignor's coverage, balance and stickiness. */
class SimpleAssignorTest {

    @Test
    void everyHistoryOfJoinsAndLeavesEndsCoveredBalancedAndStable() {
        Random random = Seeds.random();
        for (int history = 0; history < 50; history++) {
            List<ShareMember> members = new ArrayList<>();
            int partitionsOfT = 1 + random.nextInt(8);
            for (int step = 0; step < 30; step++) {
                if (random.nextInt(3) > 0 || members.isEmpty()) {
                    members.add(random.nextInt(members.size() + 1), member("m" + step, random.nextBoolean() ? List.of("t") : List.of("t", "u")));
                } else {
                    members.remove(random.nextInt(members.size()));
                }
                partitionsOfT += random.nextInt(8) == 0 ? 1 : 0;
                MetadataImage image = ShareGroupFixture.image(Map.of("t", partitionsOfT, "u", 3));
                members = assigned(members, image);
                checkTopic(members, image, "t");
                checkTopic(members, image, "u");
                assertThat(assigned(members, image)).as("a second assignment").isEqualTo(members);
            }
        }
    }

    @Test
    void aJoinMovesOnlyThePartitionsOfTheNewMember() {
        MetadataImage image = ShareGroupFixture.image(Map.of("t", 12));
        List<ShareMember> before = assigned(List.of(member("b", List.of("t")), member("c", List.of("t")), member("d", List.of("t"))), image);
        List<ShareMember> joined = new ArrayList<>(before);
        joined.add(0, member("a", List.of("t")));
        List<ShareMember> after = assigned(joined, image);
        for (int i = 0; i < before.size(); i++) {
            assertThat(partitions(after.get(i + 1), image, "t")).hasSize(3).isSubsetOf(partitions(before.get(i), image, "t"));
        }
    }

    @Test
    void aTopicThatDoesNotExistIsNotAssigned() {
        assertThat(SimpleAssignor.assign(List.of(member("a", List.of("missing"))), ShareGroupFixture.image(Map.of("t", 1))).get("a").partitions())
                .isEmpty();
    }

    private static void checkTopic(List<ShareMember> members, MetadataImage image, String topic) {
        List<List<Integer>> shares = new ArrayList<>();
        for (ShareMember member : members) {
            if (member.topics().contains(topic)) {
                shares.add(partitions(member, image, topic));
            } else {
                assertThat(partitions(member, image, topic)).isEmpty();
            }
        }
        if (!shares.isEmpty()) {
            IntSummaryStatistics sizes = shares.stream().mapToInt(List::size).summaryStatistics();
            assertThat(sizes.getMin()).isPositive().isGreaterThanOrEqualTo(sizes.getMax() - 1);
            int count = image.topic(topic).partitions().size();
            assertThat(IntStream.range(0, count).mapToLong(partition -> shares.stream().filter(share -> share.contains(partition)).count()))
                    .containsOnly((long) Math.ceil((double) shares.size() / count));
        }
    }

    private static List<Integer> partitions(ShareMember member, MetadataImage image, String topic) {
        return member.target().partitions().stream().filter(each -> each.topicId().equals(image.topic(topic).id()))
                .flatMap(each -> each.partitions().stream()).toList();
    }

    private static List<ShareMember> assigned(List<ShareMember> members, MetadataImage image) {
        Map<String, ShareGroupValue.Target> targets = SimpleAssignor.assign(members, image);
        return new ArrayList<>(members.stream().map(member -> member.with(targets.get(member.memberId()))).toList());
    }

    private static ShareMember member(String id, List<String> topics) {
        return ShareMember.blank(id).with(new ShareGroupValue.Member(null, "client", "/127.0.0.1", topics));
    }
}
