package org.milena.web.rest.view;

import java.util.List;
import java.util.Optional;
import org.milena.web.deadletters.DeadLetter;
import org.milena.web.deadletters.DeadLetterReader;
import org.milena.web.deadletters.LetterCursor;
import org.milena.web.deadletters.LetterLog;

/**
 * One page of the dead letters that match a filter.
 *
 * @param next       the cursor of the next page; null after the last one
 * @param until      the cursor after the last record of the topic
 * @param open       the open ones that match, on all pages; null if none was found, but there may be some
 * @param exact      false if there may be more
 * @param unsearched the ones that may match too, but could not be searched completely
 */
public record DeadLetterPageView(List<DeadLetterView> items, String next, String until, Long open, boolean exact, long unsearched,
                                 int unavailablePartitions) {

    /** A dead letter as {@link DeadLetter} describes it. What its headers do not say is null. */
    public record DeadLetterView(RecordView record, boolean closed, String cause, String message, String group, Long attempts, String originalTopic,
                                 Long originalPartition, Long originalOffset, Optional<DeadLetter.Obstacle> obstacle) {

        public static DeadLetterView of(DeadLetter letter, RecordView record) {
            return new DeadLetterView(record, letter.closed(), letter.causeName(), letter.message(), letter.group(),
                    ViewNumbers.orNull(letter.attempts()), letter.topic(), ViewNumbers.orNull((long) letter.origin()),
                    ViewNumbers.orNull(letter.originOffset()), Optional.ofNullable(letter.obstacle()));
        }
    }

    public static DeadLetterPageView of(List<DeadLetterView> items, LetterCursor next, DeadLetterReader.Matches matches, LetterLog log) {
        return new DeadLetterPageView(items, next == null ? null : next.text(), log.ends().text(), DeadLetterTopicView.open(matches.count()),
                matches.count().exact(), matches.unsearched(), log.unavailable().size());
    }
}
