package org.milena.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The Java sources that were added since a release, as git's history tells. An old file that was moved counts as old. Each commit is asked for
 * what it moved, because a file that was changed by one commit and moved by another may resemble nothing in the release any more.
 */
public final class AddedSources {

    private static final String[] CHANGES = {"--name-status", "--find-renames", "-l0"};

    private final Path root;

    /** @param root of a checkout */
    public AddedSources(Path root) {
        this.root = root;
    }

    /** False without git, and in a clone whose history is cut off after the release. */
    public boolean canBeToldSince(String release) throws IOException, InterruptedException {
        return git("merge-base", "--is-ancestor", release, "HEAD").exitCode == 0;
    }

    /** Those that are still there, also when they are not committed yet. */
    public List<Path> since(String release) throws IOException, InterruptedException {
        Set<String> added = new TreeSet<>();
        follow(changes("log", "--reverse", "--first-parent", "-m", "--format=", release + "..HEAD"), added);
        follow(changes("diff", "HEAD"), added);
        git("ls-files", "--others", "--exclude-standard", "--", "*.java").lines().forEach(added::add);
        return added.stream().map(root::resolve).filter(Files::exists).toList();
    }

    private Stream<String> changes(String command, String... arguments) throws IOException, InterruptedException {
        List<String> all = new ArrayList<>(List.of(command));
        all.addAll(List.of(CHANGES));
        all.addAll(List.of(arguments));
        all.addAll(List.of("--", "*.java"));
        return git(all.toArray(String[]::new)).lines();
    }

    /** @param changes one a line, oldest first: a letter and the file's name, of a renamed file both names */
    private static void follow(Stream<String> changes, Set<String> added) {
        changes.filter(line -> !line.isEmpty()).map(line -> line.split("\t")).forEach(change -> {
            switch (change[0].charAt(0)) {
                case 'A' -> added.add(change[1]);
                case 'D' -> added.remove(change[1]);
                case 'R' -> {
                    if (added.remove(change[1])) {
                        added.add(change[2]);
                    }
                }
                default -> { }
            }
        });
    }

    private Answer git(String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of("git", "-C", root.toString()));
        command.addAll(List.of(arguments));
        Process process;
        try {
            process = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.DISCARD).start();
        } catch (IOException noGit) {
            return new Answer(-1, noGit.getMessage());
        }
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new Answer(process.waitFor(), output);
    }

    private record Answer(int exitCode, String output) {

        Stream<String> lines() {
            assertEquals(0, exitCode, "git's exit code");
            return output.lines();
        }
    }
}
