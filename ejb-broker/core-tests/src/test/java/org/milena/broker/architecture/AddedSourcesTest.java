package org.milena.broker.architecture;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.testing.AddedSources;

/** Tests which files count as added since a release. */
class AddedSourcesTest {

    private static final String OLD = "package a;\n/** One. */\nclass Old {\n    int one;\n    int two;\n}\n";
    private static final String CHANGED = "package a;\n/** One. */\nclass Old {\n    String name = \"changed since the release\";\n"
            + "    String address = \"unknown before the release\";\n    String remark = \"longer than all that was there\";\n}\n";

    @TempDir
    Path root;

    @Test
    void aMovedFileKeepsItsAge() throws Exception {
        assumeTrue(git("init", "-q"), "git is not available");
        write("a/Old.java", OLD);
        commit("the release");
        assertThat(git("tag", "release")).isTrue();
        write("a/Old.java", CHANGED);
        write("a/New.java", "package a;\nclass New { }\n");
        write("a/Gone.java", "package a;\ninterface Gone { void nothingOfThisRemains(); }\n");
        commit("changed and added");
        move("Old.java");
        move("New.java");
        Files.delete(root.resolve("a/Gone.java"));
        commit("moved");
        write("b/Uncommitted.java", "package b;\nenum Uncommitted { }\n");

        AddedSources sources = new AddedSources(root);
        assertThat(sources.hasHistorySince("release")).isTrue();
        assertThat(sources.since("release")).containsExactly(root.resolve("b/New.java"), root.resolve("b/Uncommitted.java"));
    }

    @Test
    void addedFilesAreUnknownWithoutTheReleaseCommit() throws Exception {
        assumeTrue(git("init", "-q"), "git is not available");
        write("a/Old.java", OLD);
        commit("all that a clone without history has");

        assertThat(new AddedSources(root).hasHistorySince("5d2ac41")).isFalse();
    }

    private void write(String name, String text) throws IOException {
        Files.createDirectories(root.resolve(name).getParent());
        Files.writeString(root.resolve(name), text);
    }

    private void move(String name) throws IOException {
        write("b/" + name, Files.readString(root.resolve("a/" + name)).replace("package a;", "package b;"));
        Files.delete(root.resolve("a/" + name));
    }

    private void commit(String subject) throws Exception {
        assertThat(git("add", "-A")).isTrue();
        assertThat(git("-c", "user.name=test", "-c", "user.email=test@localhost", "-c", "commit.gpgsign=false",
                "commit", "-q", "-m", subject)).isTrue();
    }

    private boolean git(String... arguments) throws InterruptedException {
        List<String> command = new ArrayList<>(List.of("git", "-C", root.toString()));
        command.addAll(List.of(arguments));
        try {
            return new ProcessBuilder(command).inheritIO().start().waitFor() == 0;
        } catch (IOException noGit) {
            return false;
        }
    }
}
