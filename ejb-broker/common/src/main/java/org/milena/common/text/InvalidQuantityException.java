package org.milena.common.text;

import java.util.List;

/** A duration, size or number that {@link Quantities} cannot parse. The message is in English; the console translates the problem. */
public final class InvalidQuantityException extends IllegalArgumentException {

    private static final long serialVersionUID = 1;

    /** What is wrong. The first argument of each message is the input. */
    public enum Problem {
        NOT_A_DURATION("\"%1$s\" is not a duration. Write numbers with units, largest first, such as 7 d, 1 d 12 h or 30 min."),
        MINUTES_OR_MONTHS("\"%1$s\" is ambiguous: M can mean minutes or months. Write min for minutes, or give months in days, such as 180 d."),
        CALENDAR_UNIT("\"%1$s\" has no fixed length, because months and years vary. Write days, such as 30 d or 365 d."),
        DURATION_WITHOUT_UNIT("\"%1$s\" has no unit. Write %1$s d, %1$s h or %1$s ms, for example."),
        NOT_A_SIZE("\"%1$s\" is not a size. Write a number and a unit, such as 10 GB or 512 MiB."),
        SIZE_WITHOUT_UNIT("\"%1$s\" has no unit. Write %1$s GB, %1$s MB or %1$s B, for example."),
        UNKNOWN_BASE("\"%1$s\" is ambiguous. Write %2$sB for powers of 1000 or %2$siB for powers of 1024."),
        BITS("\"%1$s\" means bits. Write the size in bytes, with a capital B."),
        AMBIGUOUS_COMMA("\"%1$s\" is ambiguous: the comma can separate thousands or decimals. Write %2$s or %3$s."),
        NOT_A_COUNT("\"%1$s\" is not a whole number of 0 or more."),
        NOT_A_NUMBER("\"%1$s\" is not a valid number."),
        TOO_LARGE("\"%1$s\" is too large."),
        TOO_SMALL("\"%1$s\" is too small and would be rounded to 0.");

        private final String message;

        Problem(String message) {
            this.message = message;
        }
    }

    private final Problem problem;
    private final String[] arguments;

    InvalidQuantityException(Problem problem, String... arguments) {
        super(problem.message.formatted((Object[]) arguments));
        this.problem = problem;
        this.arguments = arguments.clone();
    }

    public Problem problem() {
        return problem;
    }

    public List<String> arguments() {
        return List.of(arguments);
    }
}
