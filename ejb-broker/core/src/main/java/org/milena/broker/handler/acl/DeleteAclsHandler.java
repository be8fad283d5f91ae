package org.milena.broker.handler.acl;

import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.acl.AccessControlEntryFilter;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.message.DeleteAclsRequestData;
import org.apache.kafka.common.message.DeleteAclsRequestData.DeleteAclsFilter;
import org.apache.kafka.common.message.DeleteAclsResponseData;
import org.apache.kafka.common.message.DeleteAclsResponseData.DeleteAclsFilterResult;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiError;
import org.apache.kafka.common.requests.DeleteAclsResponse;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePatternFilter;
import org.apache.kafka.common.resource.ResourceType;
import org.milena.broker.acl.AclBindings;
import org.milena.broker.acl.StoredAcl;
import org.milena.broker.authorizer.Operation;
import org.milena.broker.controller.TopicAdministration;
import org.milena.broker.handler.Api;
import org.milena.broker.handler.ApiSpec;
import org.milena.broker.handler.RequestContext;
import org.milena.broker.handler.RequestHandler;
import org.milena.broker.handler.ResponseFilter;
import org.milena.broker.handler.Throttling;
import org.milena.broker.handler.audit.Audit;
import org.milena.broker.handler.audit.AuditedRequest;
import org.milena.broker.handler.audit.Outcome;
import org.milena.broker.handler.audit.RequestedChange;

/** DeleteAcls (key 31). Kafka's parser has already rejected a request with unknown values in a filter. */
final class DeleteAclsHandler implements RequestHandler<DeleteAclsRequestData> {

    private final TopicAdministration administration;

    DeleteAclsHandler(TopicAdministration administration) {
        this.administration = administration;
    }

    Api<DeleteAclsRequestData, DeleteAclsResponseData> api() {
        return new Api<>(ApiSpec.of(ApiKeys.DELETE_ACLS),
                AclApis.toController(administration),
                AclApis.rule(Operation.ALTER_SECURITY, administration.features(), "Deleting ACLs"),
                ResponseFilter.none(),
                Audit.always(DeleteAclsHandler::audited),
                Throttling.REQUEST,
                this);
    }

    private static AuditedRequest<DeleteAclsResponseData> audited(DeleteAclsRequestData request) {
        return new AuditedRequest<>(ApiKeys.DELETE_ACLS.name, response -> outcomes(request, response),
                error -> request.filters().stream().map(filter -> failed(filter, error.code())).toList());
    }

    /** Each deleted ACL, and each filter that has failed. */
    private static List<Outcome> outcomes(DeleteAclsRequestData request, DeleteAclsResponseData response) {
        List<Outcome> outcomes = new ArrayList<>();
        for (int i = 0; i < response.filterResults().size(); i++) {
            DeleteAclsFilterResult result = response.filterResults().get(i);
            if (result.errorCode() != Errors.NONE.code()) {
                outcomes.add(failed(request.filters().get(i), result.errorCode()));
            }
            result.matchingAcls().stream().map(deleted -> AclBindings.toAcl(DeleteAclsResponse.aclBinding(deleted)).toString())
                    .forEach(acl -> outcomes.add(new Outcome(acl, RequestedChange.other(""), Outcome.DONE, acl)));
        }
        return outcomes;
    }

    private static Outcome failed(DeleteAclsFilter filter, short errorCode) {
        return Outcome.of("ACLs matching " + toFilter(filter), RequestedChange.other(""), errorCode);
    }

    private static AclBindingFilter toFilter(DeleteAclsFilter filter) {
        return new AclBindingFilter(
                new ResourcePatternFilter(ResourceType.fromCode(filter.resourceTypeFilter()), filter.resourceNameFilter(),
                        PatternType.fromCode(filter.patternTypeFilter())),
                new AccessControlEntryFilter(filter.principalFilter(), filter.hostFilter(), AclOperation.fromCode(filter.operation()),
                        AclPermissionType.fromCode(filter.permissionType())));
    }

    @Override
    public void handle(RequestContext context, DeleteAclsRequestData request) {
        AclApis.reply(context, administration.acls().delete(request.filters().stream().map(DeleteAclsHandler::toFilter).toList())
                .thenApply(matches -> new DeleteAclsResponseData().setFilterResults(matches.stream().map(DeleteAclsHandler::result).toList())));
    }

    private static DeleteAclsFilterResult result(List<StoredAcl> deleted) {
        return new DeleteAclsFilterResult().setErrorMessage(null)
                .setMatchingAcls(deleted.stream().map(stored -> DeleteAclsResponse.matchingAcl(stored.binding(), ApiError.NONE)).toList());
    }
}
