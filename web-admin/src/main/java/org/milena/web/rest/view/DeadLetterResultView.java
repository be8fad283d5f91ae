package org.milena.web.rest.view;

import java.util.Optional;
import org.milena.web.deadletters.LetterJob;
import org.milena.web.deadletters.LetterSelection;

/**
 * What a request has replayed or discarded, as {@link LetterJob.Report} describes it.
 *
 * @param from with {@code until}, continues a selection by filter that is not done
 */
public record DeadLetterResultView(LetterJob.State state, long closed, long unreplayable, long inUse, long notOpen, long unsearched, long undecided,
                                   String problem, Optional<String> from, Optional<String> until) {

    public static DeadLetterResultView of(LetterJob job) {
        LetterJob.Report report = job.report();
        Optional<LetterSelection> rest = Optional.of(job.next())
                .filter(next -> report.state() != LetterJob.State.DONE && next.places() == null && next.until() != null);
        return new DeadLetterResultView(report.state(), report.closed(), report.unreplayable(), report.inUse(), report.notOpen(), report.unsearched(),
                report.undecided(), report.problem(), rest.map(next -> next.from().text()), rest.map(next -> next.until().text()));
    }
}
