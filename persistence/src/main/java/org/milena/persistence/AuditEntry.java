package org.milena.persistence;

import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;

/** A change that somebody made, or was refused. */
@Entity
@Table(name = "milena_audit")
public class AuditEntry {

    private static final int SHORT = 100;
    private static final int NAME = 1000;
    private static final int LONG_NAME = 4000;
    private static final int VALUE = 1_000_000;

    /** Who made a change, and how: the same for all that one request changed. */
    public record Author(String user, String address, String origin, String operation) {
    }

    /**
     * What was changed.
     *
     * @param before null when it is not known; likewise {@code after}
     * @param topic  null when no topic was concerned; likewise {@code group}
     */
    public record Change(String subject, String before, String after, String result, String topic, String group) {
    }

    @Id
    private long id;

    @Column(name = "changed_at", nullable = false)
    private long changedAt;

    @Column(name = "user_name", nullable = false, length = NAME)
    private String user;

    @Column(nullable = false, length = SHORT)
    private String address;

    @Column(nullable = false, length = NAME)
    private String origin;

    @Column(nullable = false, length = SHORT)
    private String operation;

    @Column(nullable = false, length = LONG_NAME)
    private String subject;

    @Column(name = "value_before", length = VALUE)
    private String before;

    @Column(name = "value_after", length = VALUE)
    private String after;

    @Column(nullable = false, length = SHORT)
    private String result;

    @Column(length = NAME)
    private String topic;

    @Column(name = "consumer_group", length = LONG_NAME)
    private String group;

    protected AuditEntry() {
    }

    /** {@link AccessRepository#append} gives it its id. Text that a column cannot hold is escaped or truncated. */
    public AuditEntry(long changedAt, Author author, Change change) {
        this.changedAt = changedAt;
        this.user = required(author.user(), NAME);
        this.address = required(author.address(), SHORT);
        this.origin = required(author.origin(), NAME);
        this.operation = required(author.operation(), SHORT);
        this.subject = required(change.subject(), LONG_NAME);
        this.before = ColumnText.fit(change.before(), VALUE);
        this.after = ColumnText.fit(change.after(), VALUE);
        this.result = required(change.result(), SHORT);
        this.topic = ColumnText.fit(change.topic(), NAME);
        this.group = ColumnText.fit(change.group(), LONG_NAME);
    }

    private static String required(String text, int length) {
        return text == null ? "" : ColumnText.fit(text, length);
    }

    void setId(long id) {
        this.id = id;
    }

    public long getId() {
        return id;
    }

    public long getChangedAt() {
        return changedAt;
    }

    public Author getAuthor() {
        return new Author(user, address, origin, operation);
    }

    public Change getChange() {
        return new Change(subject, before, after, result, topic, group);
    }
}
