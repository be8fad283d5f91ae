package org.milena.broker.remote;

import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;

/**
 * A manifest as a test finds it in the bucket.
 *
 * @param prefix  of the keys of its partition
 * @param garbage the keys of the objects that are to be deleted
 */
public record StoredManifest(String prefix, long number, int leaderEpoch, long logStartOffset, long endOffset, List<Segment> segments,
                             List<String> pages, List<String> garbage) {

    /** The object begins with {@code recordBytes} bytes of batches. */
    public record Segment(String key, long baseOffset, long endOffset, int recordBytes) {
    }

    public static final String DIRECTORY = "manifest/";

    public static String prefix(String clusterId, Uuid topicId, int partition) {
        return new BucketLayout(clusterId).partition(topicId, partition);
    }

    /** The manifest with the highest number, which is 0 if the partition has none. */
    public static StoredManifest latest(NavigableMap<String, byte[]> objects, String prefix) {
        String directory = prefix + DIRECTORY;
        long number = BucketLayout.highest(BucketLayout.numbers(directory, List.copyOf(objects.subMap(directory, directory + "~").keySet())));
        return of(prefix, number == 0 ? Manifest.NONE : read(objects::get, prefix, number));
    }

    /** Decodes a manifest that need not be in the bucket yet. */
    public static StoredManifest decode(Map<String, byte[]> objects, String key, byte[] bytes) {
        int directory = key.indexOf(DIRECTORY);
        String prefix = key.substring(0, directory);
        return of(prefix, read(each -> each.equals(key) ? bytes : objects.get(each), prefix,
                Long.parseLong(key.substring(directory + DIRECTORY.length()))));
    }

    private static Manifest read(Function<String, byte[]> objects, String prefix, long number) {
        String key = prefix + DIRECTORY + number;
        ManifestFormat.Head head = ManifestFormat.decode(key, prefix, number, objects.apply(key));
        return head.with(head.pageIds().stream().map(id -> ManifestFormat.decodePage(key, id, objects.apply(prefix + Manifest.Page.name(id))))
                .toList());
    }

    private static StoredManifest of(String prefix, Manifest manifest) {
        return new StoredManifest(prefix, manifest.number(), manifest.writer().leaderEpoch(), manifest.logStartOffset(), manifest.endOffset(),
                manifest.segments().stream().map(each -> new Segment(prefix + each.name(), each.baseOffset(), each.endOffset(), each.recordBytes()))
                        .toList(),
                manifest.pages().stream().map(page -> prefix + page.name()).toList(),
                manifest.garbage().stream().map(each -> prefix + each.name()).toList());
    }

    /** The keys of the objects that it needs. */
    public List<String> liveKeys() {
        return Stream.concat(segments.stream().map(Segment::key), pages.stream()).toList();
    }
}
