package org.milena.testing.report;

/**
 * One line of a journal.
 *
 * @param test   a class, or a class and one of its tests
 * @param detail the reason of a skip or a failure, or the milliseconds of a class
 */
record Outcome(Kind kind, String test, String detail) {
    private static final int MAX_FIELD_LENGTH = 500;

    /** What happened to a test. A class is {@code STARTED} and {@code FINISHED}, whatever happens to its tests. */
    enum Kind { STARTED, FINISHED, PASSED, SKIPPED, FAILED }

    static Outcome parse(String line) {
        String[] fields = line.split("\t", 3);
        return new Outcome(Kind.valueOf(fields[0]), fields[1], fields[2]);
    }

    String line() {
        return kind + "\t" + field(test) + "\t" + field(detail) + "\n";
    }

    private static String field(String text) {
        return text.substring(0, Math.min(text.length(), MAX_FIELD_LENGTH)).replaceAll("[\\s\\p{Cntrl}]+", " ");
    }
}
