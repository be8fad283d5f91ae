package org.milena.benchmarks;

import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.milena.benchmarks.method.Method;
import org.milena.benchmarks.method.Scene;
import org.milena.benchmarks.method.Workload;
import org.milena.benchmarks.report.Manual;
import org.milena.benchmarks.report.ResultFile;
import org.milena.benchmarks.server.Checkout;

/** The program of the script {@code run}. */
public final class Main {

    private static final String USAGE = """
            Usage: run list                       list the scenes and their workloads
                   run [--quick] all|NAME...      measure all workloads, or those of these names or scenes
                   run publish                    store the measured results, and generate the manual's figures
            """;

    private Main() {
    }

    public static void main(String[] arguments) throws Exception {
        System.exit(run(List.of(arguments), Checkout.ROOT.resolve("arquillian-tests/benchmarks/suite/target"), System.out));
    }

    /** Returns the exit code. */
    static int run(List<String> arguments, Path target, PrintStream out) throws Exception {
        List<Scene> scenes = Suite.scenes();
        ResultFile measured = new ResultFile(target.resolve("results.json"));
        ResultFile stored = ResultFile.storedIn(Checkout.ROOT);
        if (arguments.equals(List.of("--help"))) {
            out.print(USAGE);
            return 0;
        }
        if (arguments.equals(List.of("list"))) {
            scenes.forEach(scene -> list(scene, out));
            return 0;
        }
        if (arguments.equals(List.of("publish"))) {
            stored.add(measured.read());
            for (Map.Entry<Path, String> file : Manual.generate(Checkout.ROOT, scenes).entrySet()) {
                Files.writeString(file.getKey(), file.getValue());
            }
            return 0;
        }

        List<String> names = arguments.stream().filter(argument -> !argument.equals("--quick")).toList();
        Optional<String> unknown = names.stream().filter(name -> select(scenes, name).findAny().isEmpty()).findFirst();
        if (names.isEmpty() || unknown.isPresent()) {
            out.print(unknown.map(name -> "There is no workload or scene " + name + ".\n").orElse("") + USAGE);
            return 2;
        }
        Set<String> wanted = names.stream().flatMap(name -> select(scenes, name)).collect(Collectors.toSet());
        Path work = target.resolve("scenes");
        Suite suite = arguments.contains("--quick") ? new Suite(Method.QUICK, work, new ResultFile(target.resolve("quick.json")), Map.of(), out)
                : new Suite(Method.FULL, work, measured, stored.read(), out);
        List<String> problems = suite.run(scenes, workload -> wanted.contains(workload.name()));
        problems.forEach(out::println);
        out.println("The results are in " + suite.output().file());
        if (suite.method().equals(Method.QUICK)) {
            out.println("A quick run has no warm-up, so its ratios mean nothing.");
        }
        return problems.isEmpty() ? 0 : 1;
    }

    private static void list(Scene scene, PrintStream out) {
        out.println(scene.name());
        scene.workloads().forEach(workload -> out.printf("  %-20s %s%n", workload.name(), workload.description()));
    }

    /** The names of the workloads that an argument stands for. */
    private static Stream<String> select(List<Scene> scenes, String name) {
        return scenes.stream().flatMap(scene -> scene.workloads().stream().map(Workload::name)
                .filter(workload -> List.of("all", scene.name(), workload).contains(name)));
    }
}
