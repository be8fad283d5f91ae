package org.milena.persistence;

import jakarta.persistence.Column;
import jakarta.persistence.EmbeddedId;
import jakarta.persistence.Embeddable;
import jakarta.persistence.Entity;
import jakarta.persistence.Table;
import java.io.Serializable;

/** An API token, with which a script authenticates as a {@link ConsoleUser}. */
@Entity
@Table(name = "milena_token")
public class AccessToken {

    /** The primary key. Token names are unique per user. */
    @Embeddable
    public record Key(@Column(name = "user_name", length = 100) String user, @Column(name = "token_name", length = 100) String name)
        implements Serializable {
    }

    @EmbeddedId
    private Key key;

    @Column(nullable = false, length = 64)
    private String hash;

    @Column(name = "created_at", nullable = false)
    private long createdAt;

    @Column(name = "expires_at")
    private Long expiresAt;

    @Column(name = "used_at")
    private Long usedAt;

    protected AccessToken() {
    }

    /**
     * @param hash      the hash of the token's secret; the secret itself is not stored
     * @param expiresAt null if the token never expires
     * @param usedAt    the time of the last use; null if the token has not been used
     */
    public AccessToken(Key key, String hash, long createdAt, Long expiresAt, Long usedAt) {
        this.key = key;
        this.hash = hash;
        this.createdAt = createdAt;
        this.expiresAt = expiresAt;
        this.usedAt = usedAt;
    }

    public Key getKey() {
        return key;
    }

    public String getHash() {
        return hash;
    }

    public long getCreatedAt() {
        return createdAt;
    }

    public Long getExpiresAt() {
        return expiresAt;
    }

    public Long getUsedAt() {
        return usedAt;
    }

    public void setUsedAt(long usedAt) {
        this.usedAt = usedAt;
    }
}
