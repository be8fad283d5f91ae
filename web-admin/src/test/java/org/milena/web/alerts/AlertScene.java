package org.milena.web.alerts;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.milena.broker.Broker;
import org.milena.testing.Wait;
import org.milena.testing.alerts.Promtool;
import org.milena.testing.alerts.Scrape;
import org.milena.web.PageBeans;
import org.milena.web.alerts.State.Step;
import org.milena.web.alerts.State.Steps;
import org.milena.web.overview.Attention;
import org.milena.web.overview.Attention.Point;

/**
 * States that a cluster is put into together, so that their waits overlap.
 *
 * @param lasts  how far the brokers' clock moves while the states hold
 * @param fades  how far it moves after they have ended
 */
record AlertScene<S extends Stage>(String name, Duration lasts, Duration fades, List<State<S>> states) {

    static final Promtool RULES = new Promtool(Path.of("../deploy/monitoring/alerts.yaml"));
    private static final Duration STEP = Duration.ofMinutes(1);

    /** Asserts that no state is reported at first, that the overview and the alert report each while it holds, and that both clear. */
    void play(S stage) throws Exception {
        List<Scrape> phases = new ArrayList<>();
        run(stage, Steps::prepare);
        await(stage, phases, false);

        run(stage, Steps::enter);
        for (long step = 0; step < lasts.dividedBy(STEP); step++) {
            run(stage, Steps::keepUp);
            overview(stage, Locale.ENGLISH); // makes the brokers take a sample
            stage.skip(STEP.toMillis());
        }
        await(stage, phases, true);
        assertThat(overview(stage, Locale.KOREAN)).isNotEmpty().noneMatch(line -> line.matches(".*\\{\\d}.*"));

        run(stage, Steps::leave);
        stage.skip(fades.toMillis());
        await(stage, phases, false);
    }

    private void run(S stage, Function<Steps<S>, Step<S>> which) throws Exception {
        for (State<S> state : states) {
            which.apply(state.steps()).run(stage);
        }
    }

    /** Waits until the overview and the alerts agree with {@code holds}, and adds the scrape to the phases. */
    private void await(S stage, List<Scrape> phases, boolean holds) {
        int phase = phases.size();
        phases.add(null);
        Wait.untilAsserted(name + ", phase " + phase, () -> {
            if (holds) {
                run(stage, Steps::keepUp);
            }
            List<String> lines = overview(stage, Locale.ENGLISH);
            assertThat(states).filteredOn(state -> lines.stream().anyMatch(Pattern.compile(state.overview()).asPredicate()) != holds)
                    .extracting(State::rule).as("%s the overview:%n%s%n", holds ? "Missing from" : "Still on", String.join("\n", lines)).isEmpty();
            phases.set(phase, scrape(stage));
            RULES.verify(states.stream().map(State::alert).toList(), phases, stage.directory());
        });
    }

    private static Scrape scrape(Stage stage) throws IOException {
        Map<Integer, Optional<String>> responses = new HashMap<>();
        for (Map.Entry<Integer, Optional<Broker>> target : stage.targets().entrySet()) {
            ByteArrayOutputStream out = new ByteArrayOutputStream();
            if (target.getValue().isPresent()) {
                target.getValue().get().metrics().scrape(out, "text/plain");
            }
            responses.put(target.getKey(), target.getValue().map(running -> out.toString(StandardCharsets.UTF_8)));
        }
        return Scrape.of(stage.console().environment().platform().clock().millis(), responses);
    }

    private static List<String> overview(Stage stage, Locale locale) {
        Attention attention = new PageBeans(stage.console(), "/milena/overview", PageBeans.ADMINISTRATOR, locale).get(Attention.class);
        return Stream.concat(attention.getPoints().stream().map(Point::text), attention.getMissing().stream().map(String::valueOf)).toList();
    }

    @Override
    public String toString() {
        return name;
    }
}
