package org.milena.persistence;

import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;

/** What the Kafka port adds to a {@link ConsoleUser}. The database deletes it with the user. */
@Entity
@Table(name = "milena_credential")
public class UserCredential {

    @Id
    @Column(name = "user_name", length = 100)
    private String user;

    @Column(name = "full_name", nullable = false, length = 1000)
    private String fullName;

    @Column(name = "user_id", nullable = false)
    private long userId;

    @Column(nullable = false)
    private boolean linked;

    @Column(length = 4000)
    private String scram;

    protected UserCredential() {
    }

    /**
     * @param user     the name of the {@link ConsoleUser}
     * @param fullName the user's real name, which may be longer
     * @param scram    the encoded SCRAM keys, or null
     */
    public UserCredential(String user, String fullName, long userId, boolean linked, String scram) {
        this.user = user;
        this.fullName = fullName;
        this.userId = userId;
        this.linked = linked;
        this.scram = scram;
    }

    public String getUser() {
        return user;
    }

    public String getFullName() {
        return fullName;
    }

    public long getUserId() {
        return userId;
    }

    public boolean isLinked() {
        return linked;
    }

    public String getScram() {
        return scram;
    }
}
