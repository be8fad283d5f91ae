package org.milena.broker.access;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.errors.ClusterAuthorizationException;
import org.apache.kafka.common.message.AlterUserScramCredentialsRequestData;
import org.apache.kafka.common.message.AlterUserScramCredentialsResponseData;
import org.apache.kafka.common.message.AlterUserScramCredentialsResponseData.AlterUserScramCredentialsResult;
import org.apache.kafka.common.message.DescribeUserScramCredentialsRequestData;
import org.apache.kafka.common.message.DescribeUserScramCredentialsRequestData.UserName;
import org.apache.kafka.common.message.DescribeUserScramCredentialsResponseData;
import org.apache.kafka.common.message.DescribeUserScramCredentialsResponseData.CredentialInfo;
import org.apache.kafka.common.message.DescribeUserScramCredentialsResponseData.DescribeUserScramCredentialsResult;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;
import org.milena.broker.api.access.Role;
import org.milena.broker.api.access.User;
import org.milena.broker.api.operation.OperationException;
import org.milena.broker.authorizer.Operation;
import org.milena.broker.authorizer.Principal;
import org.milena.broker.handler.AccessRule;
import org.milena.broker.handler.Api;
import org.milena.broker.handler.ApiRegistry;
import org.milena.broker.handler.ApiSpec;
import org.milena.broker.handler.RequestContext;
import org.milena.broker.handler.ResponseFilter;
import org.milena.broker.handler.Routing;
import org.milena.broker.handler.Throttling;
import org.milena.broker.handler.audit.Audit;
import org.milena.broker.handler.audit.Changes;
import org.milena.broker.handler.audit.RequestedChange;

/**
 * DescribeUserScramCredentials (key 50) and AlterUserScramCredentials (key 51). Any broker serves both, because users live in the shared database and
 * not in the controller's metadata.
 */
public final class ScramCredentialApis {

    private final UserDirectory users;
    private final ScramCredentials credentials;
    private final Function<Principal, Optional<User>> userOf;
    private final Executor database;

    /** @param database may block on the store */
    ScramCredentialApis(UserDirectory users, ScramCredentials credentials, Function<Principal, Optional<User>> userOf, Executor database) {
        this.users = users;
        this.credentials = credentials;
        this.userOf = userOf;
        this.database = database;
    }

    public void register(ApiRegistry registry) {
        registry.register(new Api<DescribeUserScramCredentialsRequestData, DescribeUserScramCredentialsResponseData>(
                ApiSpec.of(ApiKeys.DESCRIBE_USER_SCRAM_CREDENTIALS, 0, 0),
                Routing.anyBroker(),
                AccessRule.onCluster(Operation.DESCRIBE),
                ResponseFilter.none(),
                Audit.none(),
                Throttling.REQUEST,
                this::describe));
        registry.register(new Api<AlterUserScramCredentialsRequestData, AlterUserScramCredentialsResponseData>(
                ApiSpec.of(ApiKeys.ALTER_USER_SCRAM_CREDENTIALS, 0, 0),
                Routing.anyBroker(),
                AccessRule.onCluster(Operation.ALTER_SECURITY),
                ResponseFilter.none(),
                Audit.always(ScramCredentialApis::intents,
                        (response, results) -> response.results().forEach(result -> results.add(result.user(), result.errorCode()))),
                Throttling.REQUEST,
                this::alter));
    }

    private static void reply(RequestContext context, CompletableFuture<? extends ApiMessage> work) {
        work.whenComplete((response, error) -> {
            if (error == null) {
                context.reply(response);
            } else {
                context.fail(error.getCause());
            }
        });
    }

    private boolean isAdministrator(Principal principal) {
        return userOf.apply(principal).filter(user -> user.role() == Role.ADMINISTRATOR).isPresent();
    }

    /** Only administrators see users who have a role, as in the console. Otherwise an open listener would reveal their names. */
    private void describe(RequestContext context, DescribeUserScramCredentialsRequestData request) {
        boolean seesAll = isAdministrator(context.authorization().principal());
        Predicate<Account> visible = account -> account.password() != null && (seesAll || account.user().role() == Role.NONE);
        reply(context, users.catchUp().await(false).thenApplyAsync(done -> describe(request, visible), context.executor()));
    }

    private DescribeUserScramCredentialsResponseData describe(DescribeUserScramCredentialsRequestData request, Predicate<Account> visible) {
        Stream<String> names = request.users() == null || request.users().isEmpty()
                ? users.accounts().all().filter(visible).map(Account::name).sorted()
                : request.users().stream().map(UserName::name);
        DescribeUserScramCredentialsResponseData response = new DescribeUserScramCredentialsResponseData().setErrorMessage(null);
        names.collect(Collectors.groupingBy(name -> name, LinkedHashMap::new, Collectors.counting()))
                .forEach((name, count) -> response.results().add(describe(name, count > 1, visible)));
        return response;
    }

    private DescribeUserScramCredentialsResult describe(String name, boolean repeated, Predicate<Account> visible) {
        DescribeUserScramCredentialsResult result = new DescribeUserScramCredentialsResult().setUser(name);
        if (repeated) {
            return result.setErrorCode(Errors.DUPLICATE_RESOURCE.code())
                    .setErrorMessage("Cannot describe SCRAM credentials for the same user twice in a single request");
        }
        Account account = users.accounts().get(name);
        if (account == null || !visible.test(account)) {
            return result.setErrorCode(Errors.RESOURCE_NOT_FOUND.code()).setErrorMessage("Attempt to describe a user credential that does not exist");
        }
        return result.setErrorMessage(null).setCredentialInfos(account.password().keys().stream().sorted(Comparator.comparing(ScramKeys::mechanism))
                .map(keys -> new CredentialInfo().setMechanism(keys.mechanism().type()).setIterations(keys.iterations())).toList());
    }

    private static void intents(AlterUserScramCredentialsRequestData request, Changes changes) {
        request.deletions().forEach(each -> changes.add(each.name(), intent("delete " + mechanismName(each.mechanism()))));
        request.upsertions().forEach(each -> changes.add(each.name(),
                intent("set " + mechanismName(each.mechanism()) + ", iterations=" + each.iterations())));
    }

    private static RequestedChange intent(String change) {
        return new RequestedChange(": " + change, "", change, null, null);
    }

    private static String mechanismName(byte type) {
        return ScramCredentials.mechanism(type).map(ScramMechanism::mechanismName).orElse("UNKNOWN");
    }

    private void alter(RequestContext context, AlterUserScramCredentialsRequestData request) {
        if (context.byExpiringToken() && !request.upsertions().isEmpty()) {
            throw new ClusterAuthorizationException(PasswordChanges.EXPIRING_TOKEN);
        }
        Principal principal = context.authorization().principal();
        reply(context, CompletableFuture.supplyAsync(() -> alter(principal, request), database));
    }

    private AlterUserScramCredentialsResponseData alter(Principal principal, AlterUserScramCredentialsRequestData request) {
        boolean byAdministrator = isAdministrator(principal);
        Runnable repeated = () -> {
            throw AccessErrors.refused(Errors.DUPLICATE_RESOURCE, "A user credential cannot be altered twice in the same request");
        };
        Map<String, Runnable> changes = new LinkedHashMap<>();
        request.deletions().forEach(each -> changes.merge(each.name(), () -> credentials.delete(each, byAdministrator), (a, b) -> repeated));
        request.upsertions().forEach(each -> changes.merge(each.name(), () -> credentials.upsert(each, byAdministrator), (a, b) -> repeated));
        AlterUserScramCredentialsResponseData response = new AlterUserScramCredentialsResponseData();
        changes.forEach((name, change) -> {
            AlterUserScramCredentialsResult result = new AlterUserScramCredentialsResult().setUser(name).setErrorMessage(null);
            try {
                change.run();
            } catch (OperationException e) {
                result.setErrorCode(Errors.valueOf(e.error()).code()).setErrorMessage(e.getMessage());
            }
            response.results().add(result);
        });
        return response;
    }
}
