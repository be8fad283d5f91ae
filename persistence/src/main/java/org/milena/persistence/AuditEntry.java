package org.milena.persistence;

import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;

/** An entry of the audit log: a change that a principal has made, or has attempted and was refused. */
@Entity
@Table(name = "milena_audit")
public class AuditEntry {

    private static final int SHORT_LENGTH = 100;
    private static final int NAME_LENGTH = 1000;
    private static final int LONG_NAME_LENGTH = 4000;
    private static final int VALUE_LENGTH = 1_000_000;

    /**
     * The principal and the request behind a change. All entries of one request have the same author.
     *
     * @param address   the client's address
     * @param origin    {@code console}, {@code rest}, {@code application}, or the listener that a Kafka client connected to
     * @param operation Kafka's name of the operation, such as {@code CreateTopics}
     */
    public record Author(String user, String address, String origin, String operation) {
    }

    /**
     * The changed resource ({@code subject}), its values before and after the change, and the result.
     *
     * @param before the previous value, or null if it is unknown
     * @param after  the requested value, or null if the operation has none
     * @param result {@code done}, or Kafka's name of the error
     * @param topic  the affected topic, or null if there is none; likewise {@code group}
     */
    public record Change(String subject, String before, String after, String result, String topic, String group) {
    }

    @Id
    private long id;

    @Column(name = "changed_at", nullable = false)
    private long changedAt;

    @Column(name = "user_name", nullable = false, length = NAME_LENGTH)
    private String user;

    @Column(nullable = false, length = SHORT_LENGTH)
    private String address;

    @Column(nullable = false, length = NAME_LENGTH)
    private String origin;

    @Column(nullable = false, length = SHORT_LENGTH)
    private String operation;

    @Column(nullable = false, length = LONG_NAME_LENGTH)
    private String subject;

    @Column(name = "value_before", length = VALUE_LENGTH)
    private String before;

    @Column(name = "value_after", length = VALUE_LENGTH)
    private String after;

    @Column(nullable = false, length = SHORT_LENGTH)
    private String result;

    @Column(length = NAME_LENGTH)
    private String topic;

    @Column(name = "consumer_group", length = LONG_NAME_LENGTH)
    private String group;

    protected AuditEntry() {
    }

    /** The id is assigned by {@link AccessRepository#append}. Text that a column cannot hold is escaped or truncated. */
    public AuditEntry(long changedAt, Author author, Change change) {
        this.changedAt = changedAt;
        this.user = required(author.user(), NAME_LENGTH);
        this.address = required(author.address(), SHORT_LENGTH);
        this.origin = required(author.origin(), NAME_LENGTH);
        this.operation = required(author.operation(), SHORT_LENGTH);
        this.subject = required(change.subject(), LONG_NAME_LENGTH);
        this.before = ColumnText.fit(change.before(), VALUE_LENGTH);
        this.after = ColumnText.fit(change.after(), VALUE_LENGTH);
        this.result = required(change.result(), SHORT_LENGTH);
        this.topic = ColumnText.fit(change.topic(), NAME_LENGTH);
        this.group = ColumnText.fit(change.group(), LONG_NAME_LENGTH);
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
