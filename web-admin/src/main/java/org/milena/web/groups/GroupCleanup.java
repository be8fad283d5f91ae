package org.milena.web.groups;

import jakarta.annotation.PostConstruct;
import jakarta.ejb.EJB;
import jakarta.enterprise.context.RequestScoped;
import jakarta.faces.event.PhaseId;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import java.util.Objects;
import org.milena.broker.api.operation.GroupOperations;
import org.milena.broker.api.operation.GroupOperations.GroupDescription;
import org.milena.broker.api.operation.GroupOperations.Member;
import org.milena.broker.api.operation.GroupOperations.Progress;
import org.milena.web.jms.JmsLabels;
import org.milena.web.login.CurrentUser;
import org.milena.web.page.Await;
import org.milena.web.page.CurrentUrl;
import org.milena.web.page.InputException;
import org.milena.web.page.Menu;
import org.milena.web.page.Notices;
import org.milena.web.page.Texts;
import org.omnifaces.util.Faces;

/** The page that removes a member from a group, deletes a group's committed offsets for a topic, or deletes the group. */
@Named
@RequestScoped
public class GroupCleanup {

    @EJB
    private GroupOperations groups;

    @Inject
    private CurrentUser me;

    @Inject
    private JmsLabels jmsLabels;

    @Inject
    private Notices notices;

    @Inject
    private Menu menu;

    private String name;
    private String confirmation;
    private GroupKind kind;
    private List<Member> members;
    private List<String> topics;

    /** Faces evaluates the page's lists before it sets view parameters, so the name is read from the request. */
    @PostConstruct
    void readRequest() {
        name = Faces.getRequestParameter("name");
    }

    public void load() {
        GroupDescription group = Await.result(groups.describe(me.caller(), name));
        kind = GroupKind.of(group.type());
        menu.showAs(kind.page());
        members = group.members();
        topics = Await.result(groups.progress(me.caller(), name)).stream().map(Progress::topic).distinct().toList();
    }

    /**
     * Removes the selected member. The drop-down lists of this page are plain HTML, not Faces components. If the selected member or topic no longer
     * exists, a component would reject the form silently, whereas the broker returns an error that names the cause.
     */
    public void removeMember() {
        String member = selectedValue("member:id");
        Await.result(groups.removeMember(me.caller(), name, member));
        notices.addAndRedirect(Texts.of("Groups", "member.removed", member), CurrentUrl.of("group", "name", name));
    }

    /** Deletes the group's committed offsets for the selected topic. */
    public void forget() {
        String topic = selectedValue("topic:name");
        Await.result(groups.forgetOffsets(me.caller(), name, topic));
        notices.addAndRedirect(getKind().text("forgotten", name, topic), CurrentUrl.of("group-cleanup", "name", name));
    }

    private static String selectedValue(String field) {
        return Objects.requireNonNullElse(Faces.getRequestParameter(field), "");
    }

    public void delete() {
        if (!jmsLabels.isNameOf(name, confirmation)) {
            throw new InputException(Texts.of("Groups", "delete.wrong", name));
        }
        String notice = getKind().text("deleted", name);
        Await.result(groups.delete(me.caller(), name));
        notices.addAndRedirect(notice, CurrentUrl.of(kind.listPage()));
    }

    /**
     * Whether the request has not yet reached the render phase. Faces processes only forms that count as rendered, so the template treats every form
     * as rendered while this method returns true. A stale form, which no longer applies to the group, thus gets an error that names the cause.
     */
    public boolean isSubmitting() {
        return Faces.getCurrentPhaseId() != PhaseId.RENDER_RESPONSE;
    }

    public GroupKind getKind() {
        if (kind == null) {
            load();
        }
        return kind;
    }

    public List<Member> getMembers() {
        if (members == null) {
            load();
        }
        return members;
    }

    /** The topics with committed offsets. */
    public List<String> getTopics() {
        if (topics == null) {
            load();
        }
        return topics;
    }

    public String getName() {
        return name;
    }

    public void setName(String name) {
        this.name = name;
    }

    public String getConfirmation() {
        return confirmation;
    }

    public void setConfirmation(String confirmation) {
        this.confirmation = confirmation == null ? null : confirmation.strip();
    }
}
