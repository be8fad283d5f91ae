package org.milena.tests.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Resolves a pod's variables, command and volumes from the API, by the kubelet's rules. A kind of source that the chart does not use fails. */
final class PodInputs {

    /** As on OpenShift: no account has this id, which is also the volumes' group unless the pod names one. */
    static final int USER = 1000680000;
    private static final Pattern REFERENCE = Pattern.compile("\\$\\$|\\$\\(([^)]*)\\)");
    private static final Pattern MAP_FIELD = Pattern.compile("metadata\\.(labels|annotations)\\['(.*)']");

    private final ControlPlane kubernetes;
    private final JsonNode pod;
    private final String namespace;

    /** A secret or one of its keys does not exist yet, so the pod waits. */
    static final class MissingSecretException extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    PodInputs(ControlPlane kubernetes, JsonNode pod) {
        this.kubernetes = kubernetes;
        this.pod = pod;
        namespace = "/api/v1/namespaces/" + pod.at("/metadata/namespace").asText();
    }

    int group() {
        return pod.at("/spec/securityContext/fsGroup").asInt(USER);
    }

    Map<String, String> variables(JsonNode container) {
        Map<String, String> variables = new HashMap<>();
        for (JsonNode source : container.path("envFrom")) {
            variables.putAll(secret(source.required("secretRef").get("name").asText()).orElseThrow(MissingSecretException::new));
        }
        for (JsonNode variable : container.path("env")) {
            valueOf(variable, variables).ifPresent(value -> variables.put(variable.get("name").asText(), value));
        }
        return variables;
    }

    private Optional<String> valueOf(JsonNode variable, Map<String, String> earlier) {
        JsonNode source = variable.path("valueFrom");
        if (source.isMissingNode()) {
            return Optional.of(expand(variable.path("value").asText(), earlier));
        }
        if (source.has("fieldRef")) {
            return Optional.of(field(source));
        }
        JsonNode reference = source.required("secretKeyRef");
        Optional<String> value = secret(reference.get("name").asText()).map(keys -> keys.get(reference.get("key").asText()));
        if (value.isEmpty() && !reference.path("optional").asBoolean()) {
            throw new MissingSecretException();
        }
        return value;
    }

    /** Replaces $(NAME) if the variable is set, and $$ with $. */
    static String expand(String text, Map<String, String> variables) {
        return REFERENCE.matcher(text)
                .replaceAll(match -> Matcher.quoteReplacement(match.group(1) == null ? "$" : variables.getOrDefault(match.group(1), match.group())));
    }

    private String field(JsonNode source) {
        String path = source.at("/fieldRef/fieldPath").asText();
        Matcher entry = MAP_FIELD.matcher(path);
        JsonNode value = entry.matches() ? pod.path("metadata").path(entry.group(1)).path(entry.group(2)) : pod.at("/" + path.replace('.', '/'));
        return value.asText();
    }

    private Optional<Map<String, String>> secret(String name) {
        Commands.Result response = kubernetes.request("GET", namespace + "/secrets/" + name, "");
        if (response.code() != 0) {
            return Optional.empty();
        }
        return Optional.of(response.json().path("data").properties().stream().collect(Collectors.toMap(Map.Entry::getKey,
                key -> new String(Base64.getDecoder().decode(key.getValue().asText()), StandardCharsets.UTF_8))));
    }

    /** Creates or updates the volume's files, and returns its directory. That of a claim outlives the pod. */
    Path writeVolume(JsonNode volume) throws IOException {
        String owner = volume.has("persistentVolumeClaim") ? pod.at("/metadata/name").asText() : pod.at("/metadata/uid").asText();
        Path directory = Files.createDirectories(kubernetes.directory().resolve("volumes").resolve(owner).resolve(volume.get("name").asText()));
        setAccess(directory, 02770);
        for (Map.Entry<String, String> file : files(volume).entrySet()) {
            Path next = Files.writeString(directory.resolve("..next"), file.getValue());
            setAccess(next, volume.findPath("defaultMode").asInt());
            Files.move(next, directory.resolve(file.getKey()), StandardCopyOption.ATOMIC_MOVE);
        }
        return directory;
    }

    private void setAccess(Path file, int mode) throws IOException {
        Files.setAttribute(file, "unix:gid", group());
        Files.setAttribute(file, "unix:mode", mode);
    }

    /** @param source a volume, or a source of a projected one */
    private Map<String, String> files(JsonNode source) {
        Map<String, String> files = new HashMap<>();
        if (source.has("projected")) {
            source.at("/projected/sources").forEach(each -> files.putAll(files(each)));
        } else if (source.has("downwardAPI")) {
            source.at("/downwardAPI/items").forEach(item -> files.put(item.get("path").asText(), field(item)));
        } else if (source.has("secret")) {
            files.putAll(secretFiles(source.get("secret")));
        } else if (source.has("configMap")) {
            kubernetes.get(namespace + "/configmaps/" + source.at("/configMap/name").asText()).get("data").properties()
                    .forEach(key -> files.put(key.getKey(), key.getValue().asText()));
        } else if (source.has("serviceAccountToken")) {
            String path = namespace + "/serviceaccounts/" + pod.at("/spec/serviceAccountName").asText() + "/token";
            files.put(source.at("/serviceAccountToken/path").asText(), kubernetes.request("POST", path, "{}").json().at("/status/token").asText());
        } else if (!source.has("emptyDir") && !source.has("persistentVolumeClaim")) {
            throw new AssertionError("Unknown kind of volume: " + source);
        }
        return files;
    }

    private Map<String, String> secretFiles(JsonNode source) {
        Map<String, String> keys = secret(source.get("secretName").asText()).orElseThrow(MissingSecretException::new);
        if (!source.has("items")) {
            return keys;
        }
        return Commands.items(source.get("items")).collect(Collectors.toMap(item -> item.get("path").asText(),
                item -> Optional.ofNullable(keys.get(item.get("key").asText())).orElseThrow(MissingSecretException::new)));
    }
}
