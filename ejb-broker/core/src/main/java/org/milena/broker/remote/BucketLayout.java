package org.milena.broker.remote;

import java.util.List;
import java.util.regex.Pattern;
import org.apache.kafka.common.Uuid;

/** The keys of one cluster's objects. */
record BucketLayout(String clusterId) {

    /** Leaves room for a cluster that is restored from the bucket and has to keep its objects apart. */
    private static final String DATA = "/0/";
    private static final Pattern NUMBER = Pattern.compile("\\d{1,18}");

    String owners() {
        return clusterId + "/owner/";
    }

    String probes() {
        return clusterId + "/probe/";
    }

    String deletedTopics() {
        return clusterId + DATA + "deleted/";
    }

    String topic(Uuid topicId) {
        return clusterId + DATA + topicId + "/";
    }

    String partition(Uuid topicId, int partition) {
        return topic(topicId) + partition + "/";
    }

    /** The numbers that follow the prefix in these keys, ascending. Other keys are ignored. */
    static List<Long> numbers(String prefix, List<String> keys) {
        return keys.stream().map(key -> key.substring(prefix.length())).filter(NUMBER.asMatchPredicate()).map(Long::valueOf).sorted().toList();
    }

    /** The last of ascending numbers; 0 if there are none. */
    static long highest(List<Long> numbers) {
        return numbers.isEmpty() ? 0 : numbers.get(numbers.size() - 1);
    }
}
