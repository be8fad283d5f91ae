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
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Lists the Java sources that were added since a release, according to the git history. A file from the release that was moved does not count as
 * added. Renames are followed commit by commit, because a file that one commit changed and another moved may no longer resemble its released version.
 */
public final class AddedSources {

    /** Lists each changed file with its status. {@code -l0} lifts git's limit on the number of files among which it detects renames. */
    private static final String[] DIFF_OPTIONS = {"--name-status", "--find-renames", "-l0"};

    private final Path root;

    /** @param root the root directory of a git checkout */
    public AddedSources(Path root) {
        this.root = root;
    }

    /** Returns false if git is not installed, or if the clone is too shallow to contain the release. */
    public boolean hasHistorySince(String release) throws IOException, InterruptedException {
        return git("merge-base", "--is-ancestor", release, "HEAD").exitCode == 0;
    }

    /** Returns the added files that still exist, including uncommitted ones. */
    public List<Path> since(String release) throws IOException, InterruptedException {
        Set<String> added = new TreeSet<>();
        applyChanges(changes("log", "--reverse", "--first-parent", "-m", "--format=", release + "..HEAD"), added);
        applyChanges(changes("diff", "HEAD"), added);
        git("ls-files", "--others", "--exclude-standard", "--", "*.java").lines().forEach(added::add);
        return added.stream().map(root::resolve).filter(Files::exists).toList();
    }

    /** Those of the files that a check has to read: all, unless the property {@code milena.changed.since} names a commit to compare with. */
    public List<Path> toCheck(List<Path> files) throws IOException, InterruptedException {
        String commit = System.getProperty("milena.changed.since");
        if (commit == null) {
            return files;
        }
        Set<Path> changed = Stream.concat(git("diff", "--name-only", commit).lines(), git("ls-files", "--others", "--exclude-standard").lines())
                .map(root::resolve).collect(Collectors.toSet());
        return files.stream().filter(changed::contains).toList();
    }

    private Stream<String> changes(String command, String... arguments) throws IOException, InterruptedException {
        List<String> all = new ArrayList<>(List.of(command));
        all.addAll(List.of(DIFF_OPTIONS));
        all.addAll(List.of(arguments));
        all.addAll(List.of("--", "*.java"));
        return git(all.toArray(String[]::new)).lines();
    }

    /** @param changes git's {@code --name-status} lines, oldest first: a status letter and the file name, or both names for a rename */
    private static void applyChanges(Stream<String> changes, Set<String> added) {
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

    private GitResult git(String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of("git", "-C", root.toString()));
        command.addAll(List.of(arguments));
        Process process;
        try {
            process = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.DISCARD).start();
        } catch (IOException noGit) {
            return new GitResult(-1, noGit.getMessage());
        }
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new GitResult(process.waitFor(), output);
    }

    private record GitResult(int exitCode, String output) {

        Stream<String> lines() {
            assertEquals(0, exitCode, "git's exit code");
            return output.lines();
        }
    }
}
