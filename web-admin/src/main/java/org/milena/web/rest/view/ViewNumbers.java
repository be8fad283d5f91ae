package org.milena.web.rest.view;

/** Converts the broker's numbers for use in responses. */
final class ViewNumbers {

    private ViewNumbers() {
    }

    /** Returns null for a negative number: the broker uses -1 for "unknown" and "none". */
    static Long orNull(long number) {
        return number < 0 ? null : number;
    }

    static Integer orNull(int number) {
        return number < 0 ? null : number;
    }

    /** Rounds to three decimal places. */
    static double rounded(double number) {
        return Math.round(number * 1000) / 1000.0;
    }
}
