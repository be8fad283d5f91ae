package org.milena.web.reference;

import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Named;
import jakarta.json.JsonReader;
import jakarta.json.spi.JsonProvider;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.milena.web.login.PublicAddress;
import org.omnifaces.util.Faces;

/** The console's REST API reference: all operations of {@code openapi.json}, grouped by tag. */
@Named
@ApplicationScoped
public class ApiReference {

    private List<ApiSection> subjects;

    @PostConstruct
    void load() {
        try (JsonReader reader = JsonProvider.provider().createReader(Faces.getResourceAsStream("/openapi.json"))) {
            subjects = new OpenApi(reader.readObject()).sections();
        }
    }

    /** Returns the sections of the reference, one for each OpenAPI tag. */
    public List<ApiSection> getSubjects() {
        return subjects;
    }

    /** The base URL of the REST API, as the user's browser reaches it. */
    public String getAddress() {
        return PublicAddress.consoleUrl(Faces.getRequest()) + "/api/v1";
    }

    /** Returns a shell command that creates an API token for the user and stores it in {@code $TOKEN}. */
    public String tokenCommand(String user) {
        return tokenCommand(user, getAddress());
    }

    /** Returns a shell command that creates a token. The user name is escaped for the shell and for the URL, because it may contain any character. */
    static String tokenCommand(String user, String address) {
        return "TOKEN=$(curl -s -u '" + user.replace("'", "'\\''") + "' -H 'Content-Type: application/json' -d '{\"name\":\"ci\"}' \\\n  '"
                + address + "/users/" + URLEncoder.encode(user, StandardCharsets.UTF_8).replace("+", "%20") + "/tokens' | jq -r .token)";
    }
}
