package org.milena.web.connect;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.milena.web.service.ServiceResponse;

class ConnectRestTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            409 | Cannot complete request momentarily due to stale configuration | true
            500 | Request cannot be completed because a rebalance is expected    | true
            409 | Connector Cannot complete request momentarily already exists   | false
            500 | Request timed out                                              | false
            """)
    void onlyARequestThatARebalanceRefusedIsRepeated(int status, String message, boolean repeated) {
        assertThat(ConnectRest.isRebalancing(new ServiceResponse(status, "{\"message\":\"" + message + "\"}"))).isEqualTo(repeated);
    }
}
