package org.milena.broker.handler.acl;

import java.util.List;
import org.apache.kafka.common.acl.AccessControlEntryFilter;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.message.DescribeAclsRequestData;
import org.apache.kafka.common.message.DescribeAclsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.DescribeAclsResponse;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePatternFilter;
import org.apache.kafka.common.resource.ResourceType;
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
import org.milena.broker.metadata.AclMetadata;
import org.milena.broker.metadata.MetadataCache;

/**
 * DescribeAcls (key 29). The controller serves it, so a response includes every change that was acknowledged before. The rights of roles are not
 * listed, because tools that reconcile ACLs would try to delete them.
 */
final class DescribeAclsHandler implements RequestHandler<DescribeAclsRequestData> {

    private final TopicAdministration administration;
    private final MetadataCache metadata;

    DescribeAclsHandler(TopicAdministration administration, MetadataCache metadata) {
        this.administration = administration;
        this.metadata = metadata;
    }

    Api<DescribeAclsRequestData, DescribeAclsResponseData> api() {
        return new Api<>(ApiSpec.of(ApiKeys.DESCRIBE_ACLS),
                AclApis.toController(administration),
                AclApis.rule(Operation.DESCRIBE, administration.features(), "Listing ACLs"),
                ResponseFilter.none(),
                Audit.none(),
                Throttling.REQUEST,
                this);
    }

    @Override
    public void handle(RequestContext context, DescribeAclsRequestData request) {
        AclBindingFilter filter = new AclBindingFilter(
                new ResourcePatternFilter(ResourceType.fromCode(request.resourceTypeFilter()), request.resourceNameFilter(),
                        PatternType.fromCode(request.patternTypeFilter())),
                new AccessControlEntryFilter(request.principalFilter(), request.hostFilter(), AclOperation.fromCode(request.operation()),
                        AclPermissionType.fromCode(request.permissionType())));
        List<AclBinding> found = AclMetadata.of(metadata.image()).filter(filter).stream().map(StoredAcl::binding).toList();
        context.reply(new DescribeAclsResponseData().setErrorMessage(null).setResources(DescribeAclsResponse.aclsResources(found)));
    }
}
