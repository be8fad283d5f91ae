package org.milena.web.alerts;

import org.milena.testing.alerts.Alert;

/**
 * A state of a cluster for which an alert rule exists, and how a test reaches and leaves it.
 *
 * @param labels   PromQL matchers that tell this state's alert from others of the rule
 * @param overview a regular expression that is found in the overview's line
 * @param growing  a metric that keeps changing at its measured rate while the state lasts; null if all stand still
 * @param steps    what the test does to the cluster
 */
record State<S>(String rule, String labels, String overview, String growing, Steps<S> steps) {

    /** Something that is done to the cluster. */
    @FunctionalInterface
    interface Step<S> {
        void run(S stage) throws Exception;
    }

    /** {@code keepUp} is repeated while the state lasts. */
    record Steps<S>(Step<S> prepare, Step<S> enter, Step<S> keepUp, Step<S> leave) {
    }

    /** A state without steps, which the steps of another one in its scene bring about. */
    static <S> State<S> of(Class<S> stage, String rule, String labels, String overview) {
        Step<S> nothing = stage::cast;
        return new State<>(rule, labels, overview, null, new Steps<>(nothing, nothing, nothing, nothing));
    }

    Alert alert() {
        return new Alert(rule, labels, growing);
    }

    State<S> prepare(Step<S> step) {
        return with(new Steps<>(step, steps.enter, steps.keepUp, steps.leave));
    }

    State<S> enter(Step<S> step) {
        return with(new Steps<>(steps.prepare, step, steps.keepUp, steps.leave));
    }

    State<S> keepUp(Step<S> step) {
        return with(new Steps<>(steps.prepare, steps.enter, step, steps.leave));
    }

    State<S> leave(Step<S> step) {
        return with(new Steps<>(steps.prepare, steps.enter, steps.keepUp, step));
    }

    State<S> growing(String metric) {
        return new State<>(rule, labels, overview, metric, steps);
    }

    private State<S> with(Steps<S> changed) {
        return new State<>(rule, labels, overview, growing, changed);
    }
}
