package org.milena.jms.suites.judge;

import java.util.Locale;
import java.util.concurrent.atomic.AtomicInteger;
import org.milena.jms.suites.judge.Step.Bin;
import org.milena.jms.suites.judge.Step.Source;
import org.milena.jms.suites.judge.Step.Target;

/** The names in one run of a program, which no other run has. */
record Names(String clientId) {

    private static final AtomicInteger RUNS = new AtomicInteger();

    static Names fresh() {
        return new Names("run" + RUNS.incrementAndGet());
    }

    String of(Target target) {
        return clientId + "-" + plain(target);
    }

    String of(Bin bin, Target target) {
        return of(target) + (bin == Bin.DEAD_LETTERS ? ".DLT" : ".expired");
    }

    String subscription(Source source) {
        return plain(source);
    }

    private static String plain(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
