package org.milena.web.security;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.ListQuery;
import org.milena.broker.api.security.Acl;
import org.milena.broker.api.security.AclOperations;

/** Reads all pages of the ACL list. */
public final class AllAcls {

    private AllAcls() {
    }

    /** @param search "" for all */
    public static CompletionStage<List<Acl>> matching(AclOperations acls, Caller caller, String search) {
        return readOn(acls, caller, search, new ArrayList<>());
    }

    private static CompletionStage<List<Acl>> readOn(AclOperations acls, Caller caller, String search, List<Acl> read) {
        return acls.list(caller, new ListQuery(search, read.size(), ListQuery.MAX_SIZE)).thenCompose(page -> {
            read.addAll(page.entries());
            return read.size() >= page.total() ? CompletableFuture.completedStage(read) : readOn(acls, caller, search, read);
        });
    }
}
