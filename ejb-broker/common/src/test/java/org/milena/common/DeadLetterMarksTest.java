package org.milena.common;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** The set of closed offsets, and its two stored forms. */
class DeadLetterMarksTest {

    @Test
    void adjacentRangesAreMerged() {
        DeadLetterMarks ranges = new DeadLetterMarks(0);
        ranges.add(5, 7);
        ranges.add(12, 14);
        assertThat(ranges.toText()).isEqualTo("5+2,5+2");
        ranges.add(7, 12);
        assertThat(ranges.toText()).isEqualTo("5+9");
        ranges.add(0, 5);
        assertThat(ranges.watermark()).isEqualTo(14);
        assertThat(ranges.toText()).isEmpty();
    }

    @Test
    void randomRangesRoundTripThroughText() {
        for (long seed = 0; seed < 200; seed++) {
            Random random = new Random(seed);
            long watermark = random.nextInt(20);
            DeadLetterMarks ranges = new DeadLetterMarks(watermark);
            TreeSet<Long> expected = new TreeSet<>();
            for (long offset = 0; offset < watermark; offset++) {
                expected.add(offset);
            }
            for (int i = 0; i < 30; i++) {
                long from = random.nextInt(200);
                long end = from + random.nextInt(6);
                ranges.add(from, end);
                for (long offset = from; offset < end; offset++) {
                    expected.add(offset);
                }
            }
            DeadLetterMarks parsed = DeadLetterMarks.of(ranges.watermark(), ranges.toText());
            assertThat(DeadLetterMarks.of(ranges.watermark(), ranges.toDeflatedText()).toText()).isEqualTo(ranges.toText());
            for (long offset = 0; offset < 210; offset++) {
                assertThat(parsed.contains(offset)).as("seed %s, offset %s of %s", seed, offset, ranges.toText())
                        .isEqualTo(expected.contains(offset));
            }
            assertThat(expected).as("the watermark is not in the set, seed %s", seed).doesNotContain(ranges.watermark());
        }
    }

    @Test
    void marksContainOthersOnlyIfNoOffsetIsOpenAgain() {
        DeadLetterMarks earlier = DeadLetterMarks.of(3, "2+2");
        assertThat(earlier.nextOpen(0)).isEqualTo(3);
        assertThat(earlier.nextOpen(5)).isEqualTo(7);
        assertThat(DeadLetterMarks.of(3, "1+4").containsAll(earlier)).isTrue();
        assertThat(DeadLetterMarks.of(7, "").containsAll(earlier)).isTrue();
        assertThat(DeadLetterMarks.of(6, "").containsAll(earlier)).isFalse();
        assertThat(DeadLetterMarks.of(2, "1+9").containsAll(earlier)).isFalse();
    }

    @Test
    void offsetMetadataOfOtherClientsIsIgnored() {
        DeadLetterMarks ranges = DeadLetterMarks.of(3, "consumer of host 7");
        assertThat(ranges.contains(2)).isTrue();
        assertThat(ranges.contains(3)).isFalse();
        assertThat(DeadLetterMarks.of(3, null).toText()).isEmpty();
        for (String metadata : new String[] {"2026-12-24T18:00:00+09:00", "0+9,host 7", "1+2,", "v1+2", "deflated:?", "deflated:AAAA"}) {
            assertThat(DeadLetterMarks.of(3, metadata)).as(metadata).returns(3L, DeadLetterMarks::watermark)
                    .returns("", DeadLetterMarks::toText);
        }
    }
}
