package org.milena.common.text;

import java.util.Collection;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;

/** Finds the known name that an unknown one was probably meant to be. Case and the separators dot, dash and underscore make no difference. */
public final class NearestName {

    private static final int MAX_LENGTH = 300;
    /** A name may have one typo for this many characters. */
    private static final int CHARACTERS_PER_EDIT = 4;

    private NearestName() {
    }

    /** The known name with the fewest typos, or else the shortest one that only adds a prefix or a suffix. Empty if none is similar. */
    public static Optional<String> of(String name, Collection<String> known) {
        String typed = canonical(name);
        return within(2, name, known)
                .or(() -> known.stream().filter(each -> canonical(each).endsWith("." + typed) || canonical(each).startsWith(typed + "."))
                        .min(Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder())))
                .or(() -> within(name.length() / CHARACTERS_PER_EDIT, name, known));
    }

    /** The nearest known name, if at most this many characters are inserted, deleted, replaced or swapped with their neighbour. */
    public static Optional<String> within(int edits, String name, Collection<String> known) {
        if (name.length() > MAX_LENGTH) {
            return Optional.empty();
        }
        String typed = canonical(name);
        return known.stream().filter(each -> distance(typed, canonical(each)) <= edits)
                .min(Comparator.<String>comparingInt(each -> distance(typed, canonical(each))).thenComparing(Comparator.naturalOrder()));
    }

    /** A sentence with a leading space that suggests the nearest name, or nothing. */
    public static String suggestion(Optional<String> nearest) {
        return nearest.map(name -> " Did you mean " + name + "?").orElse("");
    }

    private static String canonical(String name) {
        return name.toLowerCase(Locale.ROOT).replace('_', '.').replace('-', '.');
    }

    /** The optimal string alignment distance. */
    private static int distance(String from, String to) {
        int[][] cost = new int[from.length() + 1][to.length() + 1];
        for (int i = 0; i <= from.length(); i++) {
            for (int j = 0; j <= to.length(); j++) {
                if (i == 0 || j == 0) {
                    cost[i][j] = i + j;
                    continue;
                }
                int replaced = cost[i - 1][j - 1] + (from.charAt(i - 1) == to.charAt(j - 1) ? 0 : 1);
                cost[i][j] = Math.min(replaced, Math.min(cost[i - 1][j], cost[i][j - 1]) + 1);
                boolean swapped = i > 1 && j > 1 && from.charAt(i - 1) == to.charAt(j - 2) && from.charAt(i - 2) == to.charAt(j - 1);
                if (swapped) {
                    cost[i][j] = Math.min(cost[i][j], cost[i - 2][j - 2] + 1);
                }
            }
        }
        return cost[from.length()][to.length()];
    }
}
