package org.milena.tests.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.milena.testing.process.ExternalProcess;

/**
 * Stands in for the container runtime and the image. A container is process 1 of its own namespaces, under an arbitrary user id in group 0. Its
 * read-only root has this machine's programs, the entry script, and the image's /opt.
 */
final class Containers {

    private static final String ENTRYPOINT = "/usr/local/bin/entrypoint.sh";
    private static final List<String> SYSTEM_FILES = List.of("/usr", "/bin", "/sbin", "/lib", "/lib64", "/etc/alternatives", "/etc/hosts",
            "/etc/nsswitch.conf", "/etc/passwd", "/etc/group", "/etc/ssl", "/etc/java-" + Runtime.version().feature() + "-openjdk");

    private final ControlPlane kubernetes;
    private final Path opt;
    private final Path bin;
    private final Map<String, String> imageVariables = new HashMap<>(Map.of("PATH", "/usr/bin:/bin", "HOME", "/", "LC_ALL", "C.UTF-8"));

    Containers(ControlPlane kubernetes) throws IOException {
        this.kubernetes = kubernetes;
        opt = Files.createDirectories(kubernetes.directory().resolve("image/opt"));
        bin = Files.createDirectories(kubernetes.directory().resolve("image/bin"));
        Commands.run("install", "--mode=755", Commands.CHECKOUT.resolve("deploy/entrypoint.sh").toString(), bin.toString()).ok();
        String containerfile = Files.readString(Commands.CHECKOUT.resolve("deploy/Containerfile")).replace("\\\n", "");
        containerfile.lines().filter(line -> line.startsWith("ENV "))
                .flatMap(line -> Pattern.compile("(\\w+)=(\"[^\"]*\"|\\S+)").matcher(line).results())
                .forEach(variable -> imageVariables.put(variable.group(1), variable.group(2).replace("\"", "")));
    }

    /** Unpacks the distribution, which only the chart's scripts can do without. Returns the image's /opt. */
    Path addServers() {
        Commands.run("sh", Commands.CHECKOUT.resolve("deploy/unpack-for-image.sh").toString(), opt.toString(), "connect sql").ok();
        return opt;
    }

    ExternalProcess start(JsonNode pod, JsonNode container) throws IOException {
        PodInputs inputs = new PodInputs(kubernetes, pod);
        Map<String, String> variables = inputs.variables(container);
        String name = pod.at("/metadata/name").asText();
        List<String> command = new ArrayList<>(kubernetes.network().pod(name).command("bwrap", "--unshare-pid", "--as-pid-1", "--unshare-uts",
                "--hostname", name, "--cap-add", "ALL", "--chdir", "/", "--proc", "/proc", "--dev", "/dev"));
        SYSTEM_FILES.forEach(file -> command.addAll(mount("--ro-bind-try", Path.of(file), file)));
        command.addAll(mount("--ro-bind", bin, "/usr/local/bin"));
        command.addAll(mount("--ro-bind", opt, "/opt"));
        for (JsonNode mount : container.path("volumeMounts")) {
            Path volume = inputs.writeVolume(Commands.named(pod.at("/spec/volumes"), mount.get("name").asText()));
            command.addAll(mount(mount.path("readOnly").asBoolean() ? "--ro-bind" : "--bind", volume.resolve(mount.path("subPath").asText()),
                    mount.get("mountPath").asText()));
        }
        command.addAll(List.of("--remount-ro", "/", "setpriv", "--reuid=" + PodInputs.USER, "--regid=0", "--groups=" + inputs.group(),
                "--no-new-privs", "--inh-caps=-all", "--bounding-set=-all"));
        List<String> program = Commands.items(container.path("command")).map(word -> PodInputs.expand(word.asText(), variables)).toList();
        command.addAll(program.isEmpty() ? List.of(ENTRYPOINT) : program);
        Commands.items(container.path("args")).forEach(word -> command.add(PodInputs.expand(word.asText(), variables)));

        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().clear();
        builder.environment().putAll(imageVariables);
        builder.environment().putAll(variables);
        return new ExternalProcess(name + "/" + container.get("name").asText(), builder.start());
    }

    /** Bubblewrap would create the parent directories for root only. */
    private static List<String> mount(String option, Path source, String target) {
        return List.of("--dir", Path.of(target).getParent().toString(), option, source.toString(), target);
    }

    /** Sends SIGTERM to the container's process 1, and waits for its end. */
    static void stop(ExternalProcess container) {
        ProcessHandle.of(container.pid()).ifPresent(bubblewrap -> bubblewrap.children().forEach(ProcessHandle::destroy));
        container.awaitExit(ExternalProcess.PATIENCE);
    }
}
