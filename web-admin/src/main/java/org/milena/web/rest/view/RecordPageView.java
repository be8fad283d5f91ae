package org.milena.web.rest.view;

import java.util.List;
import java.util.Optional;

/**
 * A page of records. They are sorted by partition and offset, or by timestamp if the request asked for the newest records.
 *
 * @param end       whether the end of every partition was reached
 * @param next      the URL of the following records; absent if the newest were requested
 * @param previous  the URL of the next older records; present only if the newest were requested and older offsets exist
 * @param truncated present if a limit on size or on scanned offsets ended the search for the newest records
 */
public record RecordPageView(List<RecordView> items, boolean end, Optional<String> next, Optional<String> previous, Optional<Boolean> truncated) {
}
