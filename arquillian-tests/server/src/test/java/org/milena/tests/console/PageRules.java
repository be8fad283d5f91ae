package org.milena.tests.console;

import com.microsoft.playwright.Page;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;

/** The rules that hold on every page: actions are reached from the first screen, and JMS names are not escaped. */
public final class PageRules {

    private static final Path VIEWS = Path.of("../../web-admin/src/main/webapp/WEB-INF/faces-views");
    /** These have no frame: the login, and the response to a script. */
    private static final Set<String> WITHOUT_FRAME = Set.of("login", "understood");
    /** The parameter {@code name} of these views is not that of a topic or group. */
    private static final Pattern OTHER_NAMES = Pattern.compile("(connector|migration|sql|user).*");
    /** The buttons in a row belong to that row, and not to the page. */
    private static final String DISTANT_ACTIONS = """
            () => {
              const isOnScreen = element => element.getBoundingClientRect().bottom <= innerHeight + 1;
              const linked = [...document.querySelectorAll('.heading a[href^="#"]')].filter(isOnScreen)
                  .map(link => document.getElementById(link.getAttribute('href').slice(1)));
              return [...document.querySelectorAll('main :is(button:not([type=button]), input[type=submit]):not(table *, [role=search] *)')]
                  .filter(button => button.checkVisibility() && !isOnScreen(button) && !linked.some(section => section.contains(button)))
                  .map(button => button.value || button.textContent);
            }""";
    private static final String SHOWN_TEXT = """
            () => [document.title, document.body.innerText, ...[...document.querySelectorAll('[title], [aria-label]')]
                .map(element => element.title + ' ' + element.ariaLabel)].join('\\n')""";

    private PageRules() {
    }

    /** Visits every view of the console with two queues, and more dead letters than fit on a screen. */
    static void holdWithFewQueues(Console console) throws Exception {
        holdOnEveryPage(console, 2, 30, Set.of("quotas")::contains);
    }

    /** Visits every view of the console with 200 queues and 1,000 dead letters, and also runs axe on each. */
    public static void holdWithManyQueues(Console console) throws Exception {
        holdOnEveryPage(console, 200, 1_000, path -> true);
    }

    private static void holdOnEveryPage(Console console, int queues, int deadLetters, Predicate<String> needsAxe) throws Exception {
        QueueScene scene = new QueueScene(console, queues);
        scene.create(deadLetters);
        try {
            List<String> paths = new ArrayList<>(listsAndTabs(scene));
            for (String view : views()) {
                String name = OTHER_NAMES.matcher(view).matches() ? "admin" : scene.id(0);
                paths.add(view + "?name=" + name + "&topic=" + scene.id(0));
            }
            check(console, paths, needsAxe);
        } finally {
            scene.delete();
        }
    }

    private static List<String> views() throws IOException {
        try (Stream<Path> files = Files.list(VIEWS)) {
            return files.map(file -> VIEWS.relativize(file).toString().replace(".xhtml", "")).filter(view -> !WITHOUT_FRAME.contains(view))
                    .sorted().toList();
        }
    }

    private static List<String> listsAndTabs(QueueScene scene) {
        return List.of("overview", "overview?list=dead-letters", "topics?q=" + scene.prefix(), "queues?q=" + scene.prefix(), "dead-letters", "audit",
                "quotas", "messages?q=" + scene.prefix(), "messages?topic=" + scene.id(0), "dead-letter-topic?name=" + scene.deadLetterTopic(0),
                "queue?tab=dead-letters&name=" + scene.id(0));
    }

    private static void check(Console console, List<String> paths, Predicate<String> needsAxe) {
        SoftAssertions softly = new SoftAssertions();
        Page page = console.admin();
        for (String path : paths) {
            softly.assertThat(page.navigate(console.url() + "/" + path).status()).as(path).isLessThan(500);
            softly.assertThat((List<?>) page.evaluate(DISTANT_ACTIONS)).as("actions below the first screen of " + path).isEmpty();
            softly.assertThat(page.evaluate(SHOWN_TEXT).toString().lines().filter(line -> line.contains("--u002F")).limit(3).toList())
                    .as("escaped names on " + path).isEmpty();
            if (needsAxe.test(path)) {
                softly.assertThat(Accessibility.violations(page)).as(path).isEmpty();
            }
        }
        page.context().close();
        softly.assertAll();
    }
}
