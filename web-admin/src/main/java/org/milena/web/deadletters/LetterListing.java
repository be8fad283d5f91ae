package org.milena.web.deadletters;

import java.util.ArrayList;
import java.util.List;
import org.milena.web.deadletters.LetterSummary.Share;
import org.milena.web.messages.RecordLine;

/**
 * What a page shows of one dead-letter topic, other than the progress of a job.
 *
 * @param total  the open dead letters of the filter's group, whatever their cause
 * @param causes those by cause, the most frequent first
 * @param groups the open dead letters of the topic, by group
 * @param next   the cursor of the next page; null on the last one
 * @param until  the cursor after the last dead letter that the user can have seen
 */
public record LetterListing(LetterCount total, List<Share> causes, List<Share> groups, DeadLetterReader.Matches matches, List<Row> rows, String next,
                            String until, int unavailable) {

    private static final int PAGE_SIZE = 50;
    private static final int SHOWN_SHARES = 12;

    /** A dead letter with its decoded key and value. */
    public record Row(DeadLetter letter, RecordLine line) {
    }

    static LetterListing read(DeadLetterReader reader, LetterFilter filter, boolean includeClosed, LetterCursor from) {
        DeadLetterReader.LetterPage page = reader.read(filter, includeClosed, from, PAGE_SIZE);
        LetterSummary summary = reader.summary();
        LetterFilter ofGroup = new LetterFilter(filter.group(), "", "");
        return new LetterListing(summary.count(ofGroup), shown(summary.causes(ofGroup), filter.cause(), summary.count(filter)),
                shown(summary.groups(LetterFilter.NONE), filter.group(), summary.count(ofGroup)), reader.count(filter),
                page.letters().stream().map(letter -> new Row(letter, RecordLine.of(letter.record(), reader.content()))).toList(),
                page.next() == null ? null : page.next().text(), reader.log().ends().text(), reader.log().unavailable().size());
    }

    /** The first shares, and always the chosen one, so that no filter is invisible. */
    private static List<Share> shown(List<Share> all, String chosen, LetterCount ofChosen) {
        List<Share> shown = new ArrayList<>(all.subList(0, Math.min(all.size(), SHOWN_SHARES)));
        if (!chosen.isEmpty() && shown.stream().noneMatch(share -> share.name().equals(chosen))) {
            shown.add(new Share(chosen, ofChosen));
        }
        return shown;
    }

    /** The open dead letters whose causes are not among those that are shown. */
    public long otherCauses() {
        return total.open() - causes.stream().mapToLong(cause -> cause.count().open()).sum();
    }
}
