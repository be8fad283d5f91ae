package org.milena.web.page;

import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.milena.broker.api.security.QuotaType;

/** The limits of quotas as people type them: {@code 10 MB/s}, {@code 50 %}, {@code 2.5}. Byte rates without a unit are bytes, as in Kafka. */
public final class QuotaLimits {

    private static final Pattern FORM = Pattern.compile("(\\d{1,19}(?:\\.\\d{1,30})?(?:e[+-]?\\d{1,2})?)\\s*([a-z]*|%)\\s*(/\\s*s(?:ec)?)?");
    private static final List<String> EXACT_UNITS = List.of("TB", "TiB", "GB", "GiB", "MB", "MiB", "KB", "KiB");

    private QuotaLimits() {
    }

    /** Empty if the text is not a positive limit of this type. */
    public static Optional<Double> parse(QuotaType type, String text) {
        Matcher found = FORM.matcher(text.strip().toLowerCase(Locale.ROOT));
        if (!found.matches()) {
            return Optional.empty();
        }
        BigDecimal number = new BigDecimal(found.group(1));
        String unit = found.group(2);
        Optional<BigDecimal> limit;
        if (unit.isEmpty() || unit.equals("%") && type == QuotaType.REQUEST_PERCENTAGE) {
            limit = Optional.of(number);
        } else if (type.isByteRate() && !isInBits(type, text)) {
            limit = Amounts.bytesPerUnit(unit).map(bytes -> new BigDecimal(number.multiply(BigDecimal.valueOf(bytes)).toBigInteger()));
        } else {
            limit = Optional.empty();
        }
        return limit.map(BigDecimal::doubleValue).filter(value -> value > 0);
    }

    /** {@code Mb} means megabits, so {@link #parse} refuses it. A unit in lowercase throughout is read as bytes. */
    public static boolean isInBits(QuotaType type, String text) {
        return type.isByteRate() && text.strip().matches(".*[KMGT]i?b.*");
    }

    /** A text that {@link #parse} reads back without rounding. */
    public static String format(QuotaType type, double limit) {
        String number = BigDecimal.valueOf(limit).stripTrailingZeros().toPlainString();
        if (!type.isByteRate()) {
            return number + (type == QuotaType.REQUEST_PERCENTAGE ? " %" : "/s");
        }
        for (String unit : EXACT_UNITS) {
            long bytes = Amounts.bytesPerUnit(unit.toLowerCase(Locale.ROOT)).orElseThrow();
            if (limit % bytes == 0) {
                return (long) (limit / bytes) + " " + unit + "/s";
            }
        }
        return number + " B/s";
    }
}
