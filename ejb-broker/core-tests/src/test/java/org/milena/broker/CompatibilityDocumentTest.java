package org.milena.broker;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.ApiVersionsResponseData.ApiVersion;
import org.apache.kafka.common.protocol.ApiKeys;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.network.WireClient;
import org.milena.broker.testing.EmbeddedBroker;

/** Tests that the API tables in {@code docs/reference/compatibility.md} match the broker's ApiVersions response. */
class CompatibilityDocumentTest {

    private static final Pattern ROW = Pattern.compile("(?m)^\\| ([A-Z][A-Za-z]+) \\| (\\d+(?:–\\d+)?) \\|");

    @Test
    void theDocumentListsTheSupportedApiVersions(@TempDir Path directory) throws Exception {
        Map<String, String> served = new TreeMap<>();
        try (EmbeddedBroker broker = EmbeddedBroker.start(directory); WireClient client = new WireClient(broker.port())) {
            ApiVersionsRequestData request = new ApiVersionsRequestData().setClientSoftwareName("test").setClientSoftwareVersion("1");
            for (ApiVersion api : ((ApiVersionsResponseData) client.call(ApiKeys.API_VERSIONS, 3, request)).apiKeys()) {
                served.put(ApiKeys.forId(api.apiKey()).name, versions(api));
            }
        }

        Map<String, String> documented = new TreeMap<>();
        String document = Files.readString(Path.of("../../docs/reference/compatibility.md"));
        ROW.matcher(document).results().forEach((MatchResult row) -> documented.put(row.group(1), row.group(2)));

        assertThat(documented).isEqualTo(served);
    }

    private static String versions(ApiVersion api) {
        return api.minVersion() == api.maxVersion() ? "" + api.minVersion() : api.minVersion() + "–" + api.maxVersion();
    }
}
