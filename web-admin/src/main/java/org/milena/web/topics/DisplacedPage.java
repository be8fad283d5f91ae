package org.milena.web.topics;

import jakarta.ejb.EJB;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.Objects;
import java.util.Set;
import org.milena.broker.api.operation.DisplacedStatus;
import org.milena.broker.api.operation.DisplacedStatus.Range;
import org.milena.broker.api.operation.TopicOperations;
import org.milena.web.jms.JmsLabels;
import org.milena.web.login.CurrentUser;
import org.milena.web.page.Amounts;
import org.milena.web.page.Await;
import org.milena.web.page.CurrentUrl;
import org.milena.web.page.Format;
import org.milena.web.page.InputException;
import org.milena.web.page.Notices;
import org.milena.web.page.Texts;
import org.omnifaces.util.Faces;

/** The displaced records on a topic's page, and the page that discards those which the parameters {@code partition} and {@code id} select. */
@Named
@RequestScoped
public class DisplacedPage {

    @EJB
    private TopicOperations topics;
    @Inject
    private CurrentUser me;

    @Inject
    private JmsLabels jmsLabels;
    @Inject
    private Notices notices;

    private DisplacedStatus status;
    private Set<String> authorized;
    private Range chosen;
    private String confirmation = "";

    public DisplacedStatus getStatus() {
        if (status == null) {
            status = Await.result(topics.displaced(me.caller(), getTopic()));
        }
        return status;
    }

    public void load() {
        int partition = partition();
        chosen = getStatus().ranges().stream().filter(range -> range.partition() == partition && range.id().equals(parameter("id"))).findAny()
                .orElse(null);
    }

    /** The user must have typed the topic's name as a confirmation. */
    public void discard() {
        load(); // needed to render the page again if the form is rejected
        if (!jmsLabels.isNameOf(getTopic(), confirmation)) {
            throw new InputException(Texts.of("Tiered", "displaced.wrong", getTopic()));
        }
        Await.result(topics.discardDisplaced(me.caller(), getTopic(), partition(), parameter("id")));
        notices.addAndRedirect(Texts.of("Tiered", "displaced.done", getTopic() + "-" + partition()), CurrentUrl.of("topic", "name", getTopic()));
    }

    private static int partition() {
        return Amounts.parseCount(Texts.of("Topics", "partition"), parameter("partition"), 0, Integer.MAX_VALUE);
    }

    private static String parameter(String name) {
        return Objects.requireNonNullElse(Faces.getRequestParameter(name), "");
    }

    /** Whether the user may perform an ACL operation on the topic, such as {@code READ}. */
    public boolean may(String operation) {
        if (authorized == null) {
            authorized = Await.result(topics.authorizedOperations(me.caller(), getTopic()));
        }
        return authorized.contains(operation);
    }

    /** The URL of a page or a file for these records. */
    public String url(String page, Range range) {
        return CurrentUrl.of(page, "name", getTopic(), "partition", String.valueOf(range.partition()), "id", range.id());
    }

    /** The first and the last offset. */
    public String offsets(Range range) {
        return Format.count(range.firstOffset()) + " – " + Format.count(range.endOffset() - 1);
    }

    /** What discarding the {@linkplain #getChosen chosen} records deletes. */
    public String getEffect() {
        return Texts.of("Tiered", "displaced.effect", getTopic() + "-" + chosen.partition(), offsets(chosen), Format.bytes(chosen.bytes()));
    }

    public String getTopic() {
        return TopicParameter.name();
    }

    /** Null before {@link #load}, and if the leader does not report these records. */
    public Range getChosen() {
        return chosen;
    }

    public String getConfirmation() {
        return confirmation;
    }

    public void setConfirmation(String confirmation) {
        this.confirmation = confirmation;
    }
}
