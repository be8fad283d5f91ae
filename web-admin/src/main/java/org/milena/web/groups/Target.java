package org.milena.web.groups;

import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.milena.broker.api.operation.OffsetTarget;
import org.milena.web.page.Format;
import org.milena.web.page.InputException;
import org.milena.web.page.Texts;
import org.milena.web.page.Times;

/**
 * The position to which a group's offsets are reset, as the unparsed text that the user entered in a form. {@link #toOffsetTarget} parses the text.
 *
 * @param strategy one of {@link #STRATEGIES}, if the input is valid
 * @param time     the time to reset to, for the strategy {@code time}
 * @param number   the new offset for the strategy {@code offset}, or the signed distance to move for the strategy {@code shift}
 * @param group    the group whose offsets are copied, for the strategy {@code group}
 */
public record Target(String strategy, String time, String number, String group) {

    /** The strategy that skips the next record. That record can lie after the committed offset, because not every offset holds a record. */
    static final String SKIP = "skip";
    /** The strategy in which the user enters an offset for each partition. */
    static final String MANUAL = "manual";
    /** All strategies, in the order in which the form lists them. */
    static final List<String> STRATEGIES = List.of("earliest", "latest", "time", "offset", "shift", SKIP, "group", MANUAL);

    /** Matches plain digits, or groups of three digits with one kind of separator. A point is not a separator, because {@code 1.000} is ambiguous. */
    private static final Pattern INTEGER = Pattern.compile("[+-]?(\\d{1,18}|[1-9]\\d{0,2}([,_'\\h])\\d{3}(\\2\\d{3}){0,4})");

    /**
     * Reads the target from a submitted form, in which the parameter {@code to} holds the strategy. A missing parameter becomes "".
     *
     * @param parameters returns a request parameter by its name, or null
     */
    static Target of(UnaryOperator<String> parameters) {
        UnaryOperator<String> field = name -> Objects.requireNonNullElse(parameters.apply(name), "").strip();
        return new Target(field.apply("to"), field.apply("time"), field.apply("number"), field.apply("group"));
    }

    /** Returns a text that identifies this target, to detect whether the user has changed a field since the preview. */
    public String signature() {
        return String.join("|", strategy, time, number, group);
    }

    /** Returns the parsed time, formatted so that the user can check it. The result is empty for other strategies and for an invalid time. */
    public String understood() {
        try {
            return strategy.equals("time") ? Format.time(Times.parse(time)) : "";
        } catch (InputException reportedByTheForm) {
            return "";
        }
    }

    /**
     * Converts this target for the broker. The console computes the offsets for {@link #SKIP} and {@link #MANUAL} itself, so they are rejected here.
     *
     * @throws InputException if a field is invalid, or the broker has no such strategy
     */
    OffsetTarget toOffsetTarget() {
        return switch (strategy) {
            case "earliest" -> new OffsetTarget.Earliest();
            case "latest" -> new OffsetTarget.Latest();
            case "time" -> new OffsetTarget.AtTime(Times.parse(time));
            case "offset" -> new OffsetTarget.AtOffset(parseOffset(number, Texts.of("Groups", "to.offset")));
            case "shift" -> new OffsetTarget.ShiftedBy(parseInteger(number, "number.wrong", Texts.of("Groups", "to.shift")));
            case "group" -> {
                if (group.isEmpty()) {
                    throw new InputException(Texts.of("Groups", "group.missing"));
                }
                yield new OffsetTarget.SameAs(group);
            }
            default -> throw new InputException(Texts.of("Groups", "to.wrong"));
        };
    }

    /**
     * Parses an offset that the user entered.
     *
     * @param field the label of the input field, for the error message
     */
    static long parseOffset(String input, String field) {
        long offset = parseInteger(input, "offset.wrong", field);
        if (offset < 0) {
            throw new InputException(Texts.of("Groups", "offset.wrong", field, input));
        }
        return offset;
    }

    private static long parseInteger(String input, String errorKey, String field) {
        String text = input.replace('−', '-');
        if (!INTEGER.matcher(text).matches()) {
            throw new InputException(Texts.of("Groups", input.isEmpty() ? "number.missing" : errorKey, field, input));
        }
        return Long.parseLong(text.replaceAll("[^-\\d]", ""));
    }
}
