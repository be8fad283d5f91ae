package org.milena.sql.engine.expression.function;

import java.util.stream.IntStream;
import org.apache.flink.table.data.ArrayData;
import org.apache.flink.table.data.GenericArrayData;
import org.apache.flink.table.data.StringData;
import org.apache.flink.table.functions.SpecializedFunction.SpecializedContext;

/** Returns text that has only its UTF-8 bytes, so that Flink orders it by code points. */
public final class EncodedText extends ScalarReplacement {

    private static final long serialVersionUID = 1;

    EncodedText(Replacement function, SpecializedContext context) {
        super(function, context);
    }

    public StringData eval(StringData text) {
        return text == null ? null : StringData.fromBytes(text.toBytes());
    }

    public ArrayData eval(ArrayData texts) {
        return texts == null ? null
                : new GenericArrayData(IntStream.range(0, texts.size()).mapToObj(i -> texts.isNullAt(i) ? null : eval(texts.getString(i))).toArray());
    }
}
