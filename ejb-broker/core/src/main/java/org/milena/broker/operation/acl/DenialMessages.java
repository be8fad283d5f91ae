package org.milena.broker.operation.acl;

import java.time.Instant;
import java.util.List;
import org.milena.broker.acl.StoredAcl;
import org.milena.broker.api.security.Access;
import org.milena.broker.api.security.Acl;
import org.milena.broker.api.security.Denial;
import org.milena.broker.api.security.Verdict;
import org.milena.protocol.message.ListDenialsResponseData;
import org.milena.protocol.message.ListDenialsResponseData.DeniedAccess;

/** Reads and writes the response to ListDenials. */
public final class DenialMessages {

    private DenialMessages() {
    }

    public static ListDenialsResponseData response(int broker, List<Denial> denials) {
        return new ListDenialsResponseData().setBroker(broker).setDenials(denials.stream().map(DenialMessages::write).toList());
    }

    private static DeniedAccess write(Denial denial) {
        Access access = denial.access();
        Verdict verdict = denial.verdict();
        return new DeniedAccess().setPrincipal(access.principal()).setHost(access.host()).setOperation(access.operation().name())
                .setResourceType(access.resourceType().name()).setResourceName(access.resourceName())
                .setRule(verdict.rule().name()).setAcl(encode(verdict.acl())).setGrant(encode(verdict.grant()))
                .setEnforced(denial.enforced()).setCount(denial.count())
                .setFirstMs(denial.first().toEpochMilli()).setLastMs(denial.last().toEpochMilli());
    }

    static List<Denial> denials(ListDenialsResponseData response) {
        return response.denials().stream().map(each -> {
            Access access = new Access(each.principal(), each.host(), Acl.Operation.valueOf(each.operation()),
                    Acl.ResourceType.valueOf(each.resourceType()), each.resourceName());
            Verdict verdict = new Verdict(Verdict.Rule.valueOf(each.rule()), decode(each.acl()), decode(each.grant()));
            return new Denial(access, verdict, each.enforced(), each.count(), Instant.ofEpochMilli(each.firstMs()),
                    Instant.ofEpochMilli(each.lastMs()));
        }).toList();
    }

    private static String encode(Acl acl) {
        return acl == null ? null : StoredAcl.encode(acl);
    }

    private static Acl decode(String text) {
        return text == null ? null : StoredAcl.decode(text);
    }
}
