package org.milena.sql.engine.expression.function;

import java.util.concurrent.TimeUnit;
import org.apache.flink.table.data.StringData;
import org.apache.flink.table.functions.SpecializedFunction.SpecializedContext;

/** FROM_UNIXTIME. */
public final class TextOfEpoch extends ScalarReplacement {

    private static final long serialVersionUID = 1;

    private transient TimeFormats formats;

    TextOfEpoch(Replacement function, SpecializedContext context) {
        super(function, context);
    }

    public StringData eval(Object seconds) {
        return eval(seconds, StringData.fromString(TimeFormats.DEFAULT_PATTERN));
    }

    public StringData eval(Object seconds, StringData pattern) {
        if (seconds == null || pattern == null) {
            return null;
        }
        if (formats == null) {
            formats = new TimeFormats();
        }
        return formats.format(Math.multiplyExact(((Number) seconds).longValue(), TimeUnit.SECONDS.toMillis(1)), pattern.toString());
    }
}
