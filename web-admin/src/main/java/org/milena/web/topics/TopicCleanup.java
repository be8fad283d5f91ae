package org.milena.web.topics;

import jakarta.ejb.EJB;
import jakarta.enterprise.context.RequestScoped;
import jakarta.faces.event.PhaseId;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.milena.broker.api.operation.OperationException;
import org.milena.broker.api.operation.RecordOperations;
import org.milena.broker.api.operation.RecordOperations.Offsets;
import org.milena.broker.api.operation.TopicOperations;
import org.milena.broker.api.operation.TopicOperations.TopicOverview;
import org.milena.web.jms.JmsLabels;
import org.milena.web.login.CurrentUser;
import org.milena.web.page.Amounts;
import org.milena.web.page.Await;
import org.milena.web.page.CurrentUrl;
import org.milena.web.page.Format;
import org.milena.web.page.InputException;
import org.milena.web.page.Notices;
import org.milena.web.page.Texts;
import org.milena.web.page.Times;
import org.milena.web.topics.Deletions.Cut;
import org.omnifaces.util.Faces;

/**
 * The page that deletes a topic or its messages. The request parameter {@code what} selects the messages ({@code time}, {@code offset} or
 * {@code all}), the page previews them per partition, and the form deletes exactly the previewed offsets. The preview, or "plan", is a list of
 * {@link Cut}s, each of which holds a partition's current and new log start offset.
 */
@Named
@RequestScoped
public class TopicCleanup {

    /** Matches one partition of {@link #getEncodedPlan}: the partition, its log start offset, and the offset before which records are deleted. */
    private static final Pattern CUT = Pattern.compile("(\\d{1,9})-(\\d{1,18})-(\\d{1,18})");

    @EJB
    private TopicOperations topics;

    @EJB
    private RecordOperations records;

    @Inject
    private CurrentUser me;

    @Inject
    private JmsLabels jmsLabels;

    @Inject
    private Notices notices;

    private TopicOverview overview;
    private String topicObstacle;
    private String messageObstacle;
    private boolean compacted;
    private List<Cut> plan = List.of();
    private Instant cutoff;
    private String problem;
    private String confirmation = "";

    /** Loads the topic and the preview. The actions also call this method, so that the page can be rendered again if a form is rejected. */
    public void load() {
        overview = Await.result(topics.summary(me.caller(), getTopic()));
        topicObstacle = deletions().topicObstacle(overview).orElse(null);
        messageObstacle = deletions().messageObstacle(overview).orElse(null);
        compacted = !overview.internal() && deletions().isCompactedOnly(overview);
        try {
            plan = messageObstacle == null ? plan() : List.of();
        } catch (InputException | OperationException e) {
            problem = e.getMessage(); // shown beside the fields, which keep their text
        }
    }

    private Deletions deletions() {
        return new Deletions(topics, records, me.caller());
    }

    private List<Cut> plan() {
        return switch (parameter("what")) {
            case "all" -> deletions().planAll(overview);
            case "time" -> planByTime();
            case "offset" -> List.of(planByOffset());
            default -> List.of();
        };
    }

    private List<Cut> planByTime() {
        cutoff = Times.parse(parameter("time"));
        return deletions().plan(overview, partition -> records.offsets(me.caller(), getTopic(), partition)
                .thenCombine(records.offsetAt(me.caller(), getTopic(), partition, cutoff),
                        (offsets, before) -> new Cut(partition, offsets.first(), Math.min(before, offsets.end()))));
    }

    private Cut planByOffset() {
        int partition = Amounts.parseCount(Texts.of("Topics", "partition"), parameter("partition"), 0, overview.partitions() - 1);
        long before = Amounts.parseCount(parameter("offset"));
        Offsets offsets = Await.result(records.offsets(me.caller(), getTopic(), partition));
        if (before > offsets.end()) {
            throw new InputException(Texts.of("Topics", "cleanup.offset.beyond", Format.count(before), partition, Format.count(offsets.end())));
        }
        return new Cut(partition, offsets.first(), Math.max(offsets.first(), before));
    }

    private static String parameter(String name) {
        return Objects.requireNonNullElse(Faces.getRequestParameter(name), "");
    }

    /** Deletes the previewed offsets, which the form submits in the field {@code records:cuts} (see {@link #getEncodedPlan}). */
    public void deleteMessages() {
        load();
        List<Cut> cuts = CUT.matcher(parameter("records:cuts")).results()
                .map(cut -> new Cut(Integer.parseInt(cut.group(1)), Long.parseLong(cut.group(2)), Long.parseLong(cut.group(3)))).toList();
        deletions().requireSameTopic(getTopic(), parameter("topic:id"));
        deletions().deleteMessages(getTopic(), cuts);
        notices.addAndRedirect(Texts.of("Topics", "cleanup.done", getTopic(), Format.count(Deletions.messages(cuts))),
                CurrentUrl.of("topic", "name", getTopic()));
    }

    /** Deletes the topic. The user must have typed the topic's name as a confirmation. */
    public void deleteTopic() {
        load();
        if (!jmsLabels.isNameOf(getTopic(), confirmation)) {
            throw new InputException(Texts.of("Topics", "delete.wrong", getTopic()));
        }
        deletions().requireSameTopic(getTopic(), parameter("topic:id"));
        Await.result(topics.delete(me.caller(), getTopic()));
        notices.addAndRedirect(Texts.of("Topics", "deleted", getTopic()), CurrentUrl.of("topics"));
    }

    /**
     * Whether a submitted form is being processed. The template treats its buttons as rendered during that time, because Faces ignores a button that
     * is not rendered, and decodes the form before {@link #load} has determined which buttons apply.
     */
    public boolean isSubmitting() {
        return Faces.isPostback() && Faces.getCurrentPhaseId() != PhaseId.RENDER_RESPONSE;
    }

    public String getTopic() {
        return TopicParameter.name();
    }

    public TopicOverview getOverview() {
        return overview;
    }

    /** Returns display text that summarizes what the topic contains; "" before {@link #load}. */
    public String getContents() {
        return overview == null ? "" : Deletions.contents(overview);
    }

    /** Why the topic cannot be deleted; null if it can. */
    public String getTopicObstacle() {
        return topicObstacle;
    }

    /** Why no messages can be deleted; null if they can. */
    public String getMessageObstacle() {
        return messageObstacle;
    }

    /** Whether the topic's cleanup policy is only {@code compact}, so that its messages can be deleted only after the policy has been changed. */
    public boolean isCompacted() {
        return compacted;
    }

    /** Why there is no preview; null if there is one or none was requested. */
    public String getProblem() {
        return problem;
    }

    /** Returns the parsed time before which messages are deleted, so that the user can check it. */
    public Instant getCutoff() {
        return cutoff;
    }

    public List<Cut> getPlan() {
        return plan;
    }

    /** Returns the number of messages that the plan deletes. */
    public long getMessages() {
        return Deletions.messages(plan);
    }

    /** Encodes the plan as one form field, because application servers limit the number of fields in a request. */
    public String getEncodedPlan() {
        return plan.stream().map(cut -> cut.partition() + "-" + cut.first() + "-" + cut.before()).collect(Collectors.joining(" "));
    }

    public String getConfirmation() {
        return confirmation;
    }

    public void setConfirmation(String confirmation) {
        this.confirmation = confirmation;
    }
}
