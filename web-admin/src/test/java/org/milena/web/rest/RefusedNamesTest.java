package org.milena.web.rest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Collections;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.milena.broker.api.access.InvalidUserNameException;
import org.milena.broker.api.operation.OperationException;
import org.milena.web.rest.view.QuotaChangeInput;

/** The names of quotas and users that the REST API refuses. */
class RefusedNamesTest {

    private static final Map<String, String> SET = Map.of("producer_byte_rate", "1 MB");
    private static final Map<String, String> REMOVE = Collections.singletonMap("producer_byte_rate", null);

    @ParameterizedTest
    @CsvSource({"user,User:billing,User:", "user,user: billing,User:", "user,' q ',space", "client-id,q\u00a0,invisible", "user,*,wildcards",
        "client-id,shop-*,wildcards", "ip,<default>,default"})
    void aQuotaThatWouldNotMatchCanOnlyBeRemoved(String type, String name, String reason) {
        assertThatThrownBy(() -> new QuotaChangeInput(Map.of(type, name), SET)).hasMessageStartingWith("entity." + type).hasMessageContaining(reason);
        assertThat(new QuotaChangeInput(Map.of(type, name), REMOVE).entity()).containsEntry(type, name);
    }

    @ParameterizedTest
    @CsvSource({"user,", "client-id,''", "client-id,user:1", "user,CN=*.example.com", "user,Anna Lee"})
    void otherQuotaNamesAreKept(String type, String name) {
        assertThat(new QuotaChangeInput(Collections.singletonMap(type, name), SET).entity()).containsEntry(type, name);
    }

    @Test
    void aRefusedUserNameIsReportedAsAField() {
        assertThat(Problems.ofNewUser(new InvalidUserNameException(refusal("INVALID_REQUEST", "Any text"))).field()).hasValue("name");
        assertThat(Problems.ofNewUser(refusal("DUPLICATE_RESOURCE", "User a exists already")).field()).hasValue("name");
        assertThat(Problems.ofNewUser(refusal("INVALID_REQUEST", "Finish the rolling upgrade first")).field()).isEmpty();
    }

    private static OperationException refusal(String error, String message) {
        return new OperationException(0, error, false, message);
    }
}
