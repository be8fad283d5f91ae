package org.milena.tests.console;

import com.deque.html.axecore.playwright.AxeBuilder;
import com.microsoft.playwright.Page;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * Checks a page with axe in both themes. It calls the script directly, because {@link AxeBuilder} opens a second page for each analysis and
 * transfers the result of every element. The themes differ only in color, so the dark one is checked only by the rules for colors.
 */
final class Accessibility {
    private static final String CHECK = """
            async () => {
              const found = [];
              const original = document.body.className;
              for (const [theme, rules] of [['light', {}], ['dark', {runOnly: ['color-contrast', 'link-in-text-block']}]]) {
                document.body.className = theme;
                if (getComputedStyle(document.documentElement).colorScheme !== theme) found.push(`The ${theme} theme has no effect`);
                const result = await axe.run(document, {...rules, resultTypes: ['violations']});
                if (!result.passes.some(rule => rule.id === 'color-contrast')) found.push(`No text was checked in the ${theme} theme`);
                result.violations.filter(rule => ['serious', 'critical'].includes(rule.impact))
                    .forEach(rule => found.push(`${rule.id} in the ${theme} theme: ${rule.nodes.slice(0, 3).map(node => node.html)}`));
              }
              document.body.className = original;
              return found;
            }""";

    private Accessibility() {
    }

    /** Describes each serious or critical violation. */
    static List<String> violations(Page page) {
        try (InputStream axe = AxeBuilder.class.getResourceAsStream("/axe.min.js")) {
            page.evaluate(new String(axe.readAllBytes(), StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return ((List<?>) page.evaluate(CHECK)).stream().map(String::valueOf).toList();
    }
}
