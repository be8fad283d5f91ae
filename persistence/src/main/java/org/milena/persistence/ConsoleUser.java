package org.milena.persistence;

import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import jakarta.persistence.Version;
import java.util.List;

/** A user of the console and the REST API. */
@Entity
@Table(name = "milena_user")
public class ConsoleUser {

    private static final String SEPARATOR = "\n";

    @Id
    @Column(length = 100)
    private String name;

    @Column(name = "user_role", nullable = false, length = 20)
    private String role;

    @Column(nullable = false, length = 1_000_000)
    private String topics;

    @Column(name = "consumer_groups", nullable = false, length = 1_000_000)
    private String groups;

    /** Whether the user logs in through the company's single sign-on, that is, through a trusted proxy or an OIDC provider. */
    @Column(nullable = false)
    private boolean company;

    /** The hash of the password, or null if the user has none. */
    @Column(length = 300)
    private String password;

    @Column(name = "password_changed_at", nullable = false)
    private long passwordChangedAt;

    @Version
    private long version;

    protected ConsoleUser() {
    }

    /** Creates a user without any permissions. */
    ConsoleUser(String name) {
        this.name = name;
        setPermissions("", List.of(), List.of());
    }

    /** Sets the role, and the prefixes of the topics and groups that the user may access. A prefix must not contain a line break. */
    public final void setPermissions(String newRole, List<String> newTopics, List<String> newGroups) {
        role = newRole;
        topics = String.join(SEPARATOR, newTopics);
        groups = String.join(SEPARATOR, newGroups);
    }

    /**
     * Sets how the user logs in.
     *
     * @param isExternal   whether a trusted proxy or an OIDC provider authenticates the user
     * @param passwordHash null if the user has no password
     */
    public void setLogin(boolean isExternal, String passwordHash, long changedAt) {
        company = isExternal;
        password = passwordHash;
        passwordChangedAt = changedAt;
    }

    public String getName() {
        return name;
    }

    public String getRole() {
        return role;
    }

    /** Returns the name prefixes of the topics that the user may access. */
    public List<String> getTopics() {
        return split(topics);
    }

    /** Returns the name prefixes of the groups that the user may access. */
    public List<String> getGroups() {
        return split(groups);
    }

    private static List<String> split(String lines) {
        return lines.isEmpty() ? List.of() : List.of(lines.split(SEPARATOR));
    }

    /** Whether the user logs in through single sign-on, that is, through a trusted proxy or an OIDC provider. */
    public boolean isCompany() {
        return company;
    }

    /** Returns the hash of the password, or null if the user has no password. */
    public String getPassword() {
        return password;
    }

    public long getPasswordChangedAt() {
        return passwordChangedAt;
    }
}
