package org.milena.broker.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Checks the links within the repository's Markdown files, and the references to the manual in main code. */
class DocumentationTest {

    private static final Path ROOT = SourceTree.root();
    private static final Path DOCS = ROOT.resolve("docs");
    private static final Pattern PATH_IN_CODE = Pattern.compile("(?<![\\w/.-])docs/[\\w/-]+\\.\\w+(#[\\w-]+)?");
    private static final Map<Path, Page> PAGES = new TreeMap<>();

    @BeforeAll
    static void readPages() throws IOException {
        for (Path file : SourceTree.files(Set.of("md"))) {
            PAGES.put(file, Page.parse(file.getParent(), Files.readString(file)));
        }
    }

    @Test
    void everyRelativeLinkResolves() {
        List<String> broken = new ArrayList<>();
        PAGES.forEach((file, page) -> page.links().stream().filter(link -> !resolves(link, file)).forEach(link -> broken.add(file + ": " + link)));

        assertThat(PAGES.get(ROOT.resolve("README.md")).links()).isNotEmpty();
        assertThat(broken).isEmpty();
    }

    @Test
    void everyPageIsReachableFromTheIndex() {
        Set<Path> reached = new HashSet<>();
        visit(DOCS.resolve("README.md"), reached);

        assertThat(PAGES.keySet()).filteredOn(file -> file.startsWith(DOCS)).isNotEmpty().isSubsetOf(reached);
    }

    @Test
    void everyPageNamedInMainCodeExists() throws IOException {
        List<Link> named = new ArrayList<>();
        for (Path file : SourceTree.files(Set.of("java", "xml", "xhtml", "properties", "json", "js"))) {
            if (ROOT.relativize(file).toString().replace('\\', '/').contains("src/main/")) {
                PATH_IN_CODE.matcher(Files.readString(file, StandardCharsets.ISO_8859_1)).results()
                        .forEach(match -> named.add(Link.parse(ROOT, match.group())));
            }
        }

        assertThat(named).isNotEmpty().allMatch(link -> resolves(link, ROOT));
    }

    @Test
    void codeAndExternalLinksAreIgnored() {
        Page page = Page.parse(DOCS, """
                # Kafka's `log.dirs`, again
                [`a`](a.md#b) `[rule](x)` [web](https://example.com/) [top](#top)
                ```sh
                # comment [y](z)
                ```
                """);

        assertThat(page.anchors()).containsExactly("kafkas-logdirs-again");
        assertThat(page.links()).containsExactly(new Link(DOCS.resolve("a.md"), "b"), new Link(null, "top"));
    }

    private static boolean resolves(Link link, Path source) {
        Path target = link.file() == null ? source : link.file();
        Page page = PAGES.get(target);
        return Files.exists(target) && (link.anchor().isEmpty() || page != null && page.anchors().contains(link.anchor()));
    }

    /** A link to a directory reaches the pages directly in it. */
    private static void visit(Path target, Set<Path> reached) {
        PAGES.forEach((file, page) -> {
            if ((file.equals(target) || file.getParent().equals(target)) && reached.add(file)) {
                page.links().forEach(link -> visit(link.file(), reached));
            }
        });
    }

    /** A link's target. The file is null for a link within a page, and the anchor is empty for a link to a whole file. */
    private record Link(Path file, String anchor) {

        static Link parse(Path directory, String target) {
            String[] parts = target.split("#", 2);
            return new Link(parts[0].isEmpty() ? null : directory.resolve(parts[0]).normalize(), parts.length > 1 ? parts[1] : "");
        }
    }

    /** The relative links of a Markdown file, and the anchors that GitHub derives from its headings. */
    private record Page(List<Link> links, List<String> anchors) {

        private static final Pattern CODE_BLOCK = Pattern.compile("(?ms)^ *```.*?^ *```");
        private static final Pattern CODE_SPAN = Pattern.compile("`[^`\\n]*`");
        private static final Pattern RELATIVE_LINK = Pattern.compile("(?<=]\\()[^):\\s]+(?=\\))");
        private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.+)");

        static Page parse(Path directory, String markdown) {
            String text = CODE_BLOCK.matcher(markdown).replaceAll("");
            List<Link> links = RELATIVE_LINK.matcher(CODE_SPAN.matcher(text).replaceAll("")).results()
                    .map(match -> Link.parse(directory, match.group())).toList();
            return new Page(links, HEADING.matcher(text).results().map(Page::anchor).toList());
        }

        private static String anchor(MatchResult heading) {
            return heading.group(1).strip().toLowerCase(Locale.ROOT).replaceAll("[^\\p{L}\\p{N}_ -]", "").replace(' ', '-');
        }
    }
}
