package org.milena.web.users;

import jakarta.ejb.EJB;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.milena.broker.api.access.Role;
import org.milena.broker.api.access.User;
import org.milena.broker.api.access.Users;
import org.milena.broker.api.operation.OperationException;
import org.milena.web.login.CurrentUser;
import org.milena.web.page.CurrentUrl;
import org.milena.web.page.InputException;
import org.milena.web.page.Notices;
import org.milena.web.page.Texts;

/** Creates, updates and deletes a user. A user can be restricted to the topics and groups whose names start with given prefixes. */
@Named
@RequestScoped
public class UserForm {

    private static final String TEXTS = "Users";
    /** Kafka's error code. */
    private static final int RESOURCE_NOT_FOUND = 91;

    @EJB
    private Users users;

    @Inject
    private CurrentUser me;

    @Inject
    private Notices notices;

    private String name;
    private Role role = Role.VIEWER;
    private String topics;
    private String groups;
    private String password;
    private String confirmation;

    /** Fills the form with the stored user. */
    public void load() {
        User user = storedUser();
        role = user.role();
        topics = String.join("\n", user.topics());
        groups = String.join("\n", user.groups());
    }

    private User storedUser() {
        return users.list(me.caller()).stream().filter(each -> each.name().equals(name)).findFirst()
                .orElseThrow(() -> new OperationException(RESOURCE_NOT_FOUND, "RESOURCE_NOT_FOUND", false,
                        Texts.of(TEXTS, "unknown", name == null ? "" : name)));
    }

    /**
     * Whether this is a single sign-on user, whose role an identity provider or proxy decides. Returns false while Faces decodes a submitted form,
     * because the name is not set yet.
     */
    public boolean isCompany() {
        return name != null && users.find(name).filter(User::company).isPresent();
    }

    /** The user's stored prefixes that look like patterns. The broker still compares them literally. */
    public List<String> getLiteralPatterns() {
        return Stream.ofNullable(name).flatMap(user -> users.find(user).stream()).flatMap(user -> Stream.concat(
                user.topics().stream().filter(Prefixes.TOPICS::looksLikePattern), user.groups().stream().filter(Prefixes.GROUPS::looksLikePattern)))
                .distinct().toList();
    }

    /** Throws unless the current user is an administrator. The users are listed only to trigger the broker's permission check. */
    public void permitted() {
        users.list(me.caller());
    }

    /** Creates the user. If the password is rejected, no user is created. */
    public void create() {
        if (users.find(name).isPresent()) {
            throw new InputException(Texts.of(TEXTS, "exists", name));
        }
        User user = userFromForm(new User(name, role, List.of(), List.of(), false));
        users.update(me.caller(), new Users.Update(name, role, user.topics(), user.groups(),
                password == null || password.isEmpty() ? null : password), me.loginExpiry());
        notifySaved("created", user);
    }

    /** Saves the role and the prefixes of an existing user. The role of a single sign-on user stays unchanged. */
    public void save() {
        User stored = storedUser();
        if (stored.company()) {
            role = stored.role(); // the field is disabled
        }
        User user = userFromForm(stored);
        users.save(me.caller(), user);
        notifySaved("saved", user);
    }

    /**
     * Builds a user from the form. If a user without single sign-on has no role or the administrator role, the form hides the prefix fields, so the
     * stored prefixes are kept.
     */
    private User userFromForm(User stored) {
        if (!stored.company() && (role == Role.NONE || role == Role.ADMINISTRATOR)) {
            return new User(name, role, stored.topics(), stored.groups(), false);
        }
        return new User(name, role, Prefixes.TOPICS.readLines(topics == null ? "" : topics, stored.topics()),
                Prefixes.GROUPS.readLines(groups == null ? "" : groups, stored.groups()), false);
    }

    /** Redirects to the user's page, with a notice that states how the prefixes were parsed. */
    private void notifySaved(String textKey, User user) {
        String limits = user.role() != Role.NONE && user.isLimited() ? describe("topics", user.topics()) + describe("groups", user.groups()) : "";
        notices.addAndRedirect(Texts.of(TEXTS, textKey, name) + limits, CurrentUrl.of("user", "name", name));
    }

    private static String describe(String kind, List<String> prefixes) {
        return " " + (prefixes.isEmpty() ? Texts.of(TEXTS, kind + ".all")
                : Texts.of(TEXTS, kind + ".understood", prefixes.stream().collect(Collectors.joining("\", \"", "\"", "\""))));
    }

    /** The form action that changes the user's password to the entered one. Users who change their own password stay logged in. */
    public void setNewPassword() {
        users.setPassword(me.caller(), name, password);
        if (name.equals(me.getName())) {
            me.stayLoggedIn();
        }
        notices.addAndRedirect(Texts.of(TEXTS, "password.set", name), CurrentUrl.of("user", "name", name));
    }

    /** Deletes the user. The user's name must have been typed into the confirmation field. */
    public void delete() {
        if (!name.equals(confirmation)) {
            throw new InputException(Texts.of(TEXTS, "delete.wrong", name));
        }
        users.delete(me.caller(), name);
        notices.addAndRedirect(Texts.of(TEXTS, "deleted", name), CurrentUrl.of("users"));
    }

    public List<Role> getRoles() {
        return List.of(Role.values());
    }

    public String getName() {
        return name;
    }

    public void setName(String name) {
        this.name = name == null ? null : name.strip();
    }

    public Role getRole() {
        return role;
    }

    public void setRole(Role role) {
        this.role = role;
    }

    /** Returns the prefixes of the topics that the user may access, one per line. */
    public String getTopics() {
        return topics;
    }

    public void setTopics(String topics) {
        this.topics = topics;
    }

    /** Returns the prefixes of the consumer groups that the user may access, one per line. */
    public String getGroups() {
        return groups;
    }

    public void setGroups(String groups) {
        this.groups = groups;
    }

    public String getPassword() {
        return password;
    }

    public void setPassword(String password) {
        this.password = password;
    }

    public String getConfirmation() {
        return confirmation;
    }

    public void setConfirmation(String confirmation) {
        this.confirmation = confirmation == null ? null : confirmation.strip();
    }
}
