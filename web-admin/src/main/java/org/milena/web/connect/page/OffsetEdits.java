package org.milena.web.connect.page;

import jakarta.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.milena.web.connect.ConfigText;
import org.milena.web.connect.ConnectTexts;
import org.milena.web.connect.Offset;
import org.milena.web.page.InputException;

/** Reads the form of the offsets page. Each row carries its partition and the offset that was shown, so only edited rows are written. */
final class OffsetEdits {

    private OffsetEdits() {
    }

    static List<Offset> read(Map<String, String> form, boolean sink) {
        List<Offset> changes = new ArrayList<>();
        for (int row = 0; form.containsKey("partition:" + row); row++) {
            String typed = form.getOrDefault("offset:" + row, "").strip();
            if (!typed.equals(form.get("shown:" + row))) {
                changes.add(new Offset(ConfigText.parseObject(form.get("partition:" + row)), typed.isEmpty() ? null : offset(typed, sink)));
            }
        }
        String topic = form.getOrDefault("new:topic", "").strip();
        String partition = form.getOrDefault("new:partition", "").strip();
        String offset = form.getOrDefault("new:offset", "").strip();
        if (!(topic + partition + offset).isEmpty()) {
            if (partition.isEmpty() || offset.isEmpty() || sink && topic.isEmpty()) {
                throw new InputException(ConnectTexts.of("offsets.incomplete"));
            }
            changes.add(new Offset(sink ? Offset.sinkPartition(topic, (int) number(partition, 9)) : ConfigText.parseObject(partition),
                    offset(offset, sink)));
        }
        if (changes.isEmpty()) {
            throw new InputException(ConnectTexts.of("offsets.unchanged"));
        }
        return changes;
    }

    private static JsonObject offset(String typed, boolean sink) {
        return sink ? Offset.sinkOffset(number(typed, 18)) : ConfigText.parseObject(typed);
    }

    private static long number(String typed, int digits) {
        if (!typed.matches("\\d{1," + digits + "}")) {
            throw new InputException(ConnectTexts.of("offsets.number", typed));
        }
        return Long.parseLong(typed);
    }
}
