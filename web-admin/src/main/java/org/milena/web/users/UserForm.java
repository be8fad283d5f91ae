package org.milena.web.users;

import jakarta.ejb.EJB;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import java.util.Optional;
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

/** Makes a user, or alters one: role, limits, password. */
@Named
@RequestScoped
public class UserForm {

    private static final String TEXTS = "Users";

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

    /** The user whom the address names, as he is now. */
    public void load() {
        User user = users.list(me.caller()).stream().filter(each -> each.name().equals(name)).findFirst()
                .orElseThrow(() -> new InputException(Texts.of(TEXTS, "unknown", name)));
        role = user.role();
        topics = String.join("\n", user.topics());
        groups = String.join("\n", user.groups());
    }

    /** The company decides on the role and has the password. While a form is only being read the name isn't known yet. */
    public boolean isCompany() {
        return name != null && users.find(name).filter(User::company).isPresent();
    }

    /** For whom the page of a new user is. */
    public void permitted() {
        users.list(me.caller());
    }

    public void create() {
        if (users.find(name).isPresent()) {
            throw new InputException(Texts.of(TEXTS, "exists", name));
        }
        users.save(me.caller(), wanted());
        String url = CurrentUrl.of("user", "name", name);
        if (password == null || password.isEmpty()) {
            notices.done(Texts.of(TEXTS, "created", name), url);
            return;
        }
        try {
            users.setPassword(me.caller(), name, password);
            notices.done(Texts.of(TEXTS, "created", name), url);
        } catch (OperationException e) {
            notices.done(Texts.of(TEXTS, "created.without", name, e.getMessage()), url);
        }
    }

    public void save() {
        if (isCompany()) {
            role = users.find(name).orElseThrow().role(); // its field is there to be read
        }
        users.save(me.caller(), wanted());
        done("saved");
    }

    private User wanted() {
        User wanted = new User(name, role, lines(topics), lines(groups), false);
        mistakenPrefix(wanted, users.find(name).orElse(null)).ifPresent(prefix -> {
            throw new InputException(Texts.of(TEXTS, "prefix.wrong", prefix));
        });
        return wanted;
    }

    /**
     * A new prefix that was meant as a list or a pattern.
     *
     * @param stored null for a new user
     */
    static Optional<String> mistakenPrefix(User wanted, User stored) {
        return Stream.concat(
                wanted.topics().stream().filter(prefix -> prefix.matches(".*[,*\\s].*") && (stored == null || !stored.topics().contains(prefix))),
                wanted.groups().stream().filter(prefix -> prefix.endsWith("*") && (stored == null || !stored.groups().contains(prefix)))).findFirst();
    }

    /** A prefix a line: a group's name may have any other character. */
    private static List<String> lines(String text) {
        return text == null ? List.of() : Stream.of(text.split("\\R")).map(String::strip).filter(line -> !line.isEmpty()).distinct().toList();
    }

    public void setNewPassword() {
        users.setPassword(me.caller(), name, password);
        if (name.equals(me.getName())) {
            me.stayLoggedIn();
        }
        done("password.set");
    }

    public void delete() {
        if (!name.equals(confirmation)) {
            throw new InputException(Texts.of(TEXTS, "delete.wrong", name));
        }
        users.delete(me.caller(), name);
        notices.done(Texts.of(TEXTS, "deleted", name), CurrentUrl.of("users"));
    }

    private void done(String text) {
        notices.done(Texts.of(TEXTS, text, name), CurrentUrl.of("user", "name", name));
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

    public String getTopics() {
        return topics;
    }

    public void setTopics(String topics) {
        this.topics = topics;
    }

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
