package org.milena.web.deadletters;

import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.GroupOperations;
import org.milena.broker.api.operation.JmsOperations;
import org.milena.broker.api.operation.RecordOperations;
import org.milena.broker.api.operation.ShareGroupOperations;
import org.milena.broker.api.operation.TopicOperations;

/** The broker's operations through which dead letters are read and closed. */
public record LetterSources(TopicOperations topics, RecordOperations records, GroupOperations groups, ShareGroupOperations shares,
                            JmsOperations jms) {

    /** Reads what a caller gets only as numbers, or as the state of a record that it may read. */
    static final Caller SERVER = new Caller("(server)", Caller.Origin.APPLICATION, null);
}
