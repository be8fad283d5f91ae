package org.milena.web.rest;

import java.util.List;
import java.util.Optional;
import org.milena.web.rest.view.SentRecordView;

/**
 * The body of an error response, in the problem details format of RFC 9457.
 *
 * @param title     the reason phrase of the HTTP status
 * @param detail    what went wrong, and how to correct it
 * @param error     Kafka's name of the error, if the broker rejected the request
 * @param retriable whether the same request may succeed if it is retried
 * @param field     the body field or parameter that is invalid
 * @param sent      for a produce request, the records that were sent before one failed
 */
public record Problem(String title, int status, String detail, Optional<String> error, Optional<Boolean> retriable, Optional<String> field,
                      Optional<List<SentRecordView>> sent) {

    static Problem of(int status, String detail) {
        return new Problem(HttpStatuses.reasonPhrase(status), status, detail, Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());
    }

    Problem withField(String invalidField) {
        return new Problem(title, status, detail, error, retriable, Optional.of(invalidField), sent);
    }

    Problem withKafkaError(String kafkaError, boolean mayRetry) {
        return new Problem(title, status, detail, Optional.of(kafkaError), Optional.of(mayRetry), field, sent);
    }

    Problem withSent(List<SentRecordView> sentRecords) {
        return new Problem(title, status, detail, error, retriable, field, Optional.of(sentRecords));
    }
}
