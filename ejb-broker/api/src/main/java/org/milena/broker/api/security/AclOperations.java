package org.milena.broker.api.security;

import java.util.List;
import java.util.concurrent.CompletionStage;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.ListQuery;
import org.milena.broker.api.operation.NameLimits;
import org.milena.broker.api.operation.Page;

/**
 * ACLs, their mode and their denials. Every operation but {@link #visibleNames} needs the administrator role, and all work in every mode. No
 * method blocks or throws: a stage fails with an {@link org.milena.broker.api.operation.OperationException}.
 */
public interface AclOperations {

    /** The stored ACLs, ordered by principal and resource. The search covers all fields of an ACL. The rights of roles are not listed. */
    CompletionStage<Page<Acl>> list(Caller caller, ListQuery query);

    /** Creates all the ACLs, or none if one is invalid. An ACL that exists already is no error. */
    CompletionStage<Void> create(Caller caller, List<Acl> acls);

    /** Deletes exactly these ACLs, and returns how many of them existed. */
    CompletionStage<Integer> delete(Caller caller, List<Acl> acls);

    /** The mode and the super users, as this broker applies them. */
    CompletionStage<AclStatus> status(Caller caller);

    /** Sets the mode for the whole cluster. It also applies to open connections. */
    CompletionStage<Void> setMode(Caller caller, AclMode mode);

    /** The recent denials of all brokers. Those that the current ACLs and roles would allow are left out. */
    CompletionStage<RecentDenials> denials(Caller caller);

    /**
     * Decides whether a Kafka client would be allowed an access under enforcement, whatever the mode. If a stored user has the principal's name,
     * that user's role applies.
     */
    CompletionStage<Verdict> check(Caller caller, Access access);

    /** The topics and groups that a user of any role may see in lists: those within the user's prefixes that no enforced DENY hides. */
    NameLimits visibleNames(Caller caller);
}
