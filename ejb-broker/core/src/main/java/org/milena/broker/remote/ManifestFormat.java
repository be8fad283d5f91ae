package org.milena.broker.remote;

import static java.lang.Integer.parseInt;
import static java.lang.Long.parseLong;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.milena.broker.log.EpochHistory;

/**
 * Manifests and their pages as text: one line for each item, and a checksum in the last line. An operator can thus tell what a bucket holds without
 * a broker. docs/reference/data-formats.md describes the lines.
 */
final class ManifestFormat {

    private static final String VERSION = "milena-remote-log 1";
    private static final String CHECKSUM = "crc32c ";
    private static final int CHECKSUM_LINE_BYTES = CHECKSUM.length() + 9;
    private static final HexFormat HEX = HexFormat.of();

    /** A manifest whose pages are still to be read. It has only their ids, and only the recent segments. */
    record Head(Manifest manifest) {

        List<Long> pageIds() {
            return Stream.concat(manifest.pages().stream(), manifest.displaced().stream().map(Manifest.Displaced::page))
                    .map(Manifest.Page::objectId).toList();
        }

        /** @param loaded the pages of {@link #pageIds} */
        Manifest with(List<Manifest.Page> loaded) {
            Map<Long, Manifest.Page> byId = loaded.stream().collect(Collectors.toMap(Manifest.Page::objectId, page -> page));
            List<Manifest.Page> pages = manifest.pages().stream().map(page -> byId.get(page.objectId())).toList();
            List<RemoteSegment> all = Stream.concat(pages.stream().flatMap(page -> page.segments().stream()), manifest.segments().stream())
                    .filter(segment -> segment.endOffset() > manifest.logStartOffset()).toList();
            return new Manifest(manifest.id(), manifest.writer(), manifest.logStartOffset(), manifest.endOffset(), manifest.epochs(), pages, all,
                    manifest.garbage(), manifest.displaced().stream()
                            .map(each -> new Manifest.Displaced(byId.get(each.page().objectId()), each.firstOffset(), each.sinceMs())).toList());
        }
    }

    private ManifestFormat() {
    }

    /** @param partition what the manifest belongs to, so that an object that was copied to another key is not believed */
    static byte[] encode(String partition, Manifest manifest) {
        StringBuilder text = new StringBuilder();
        line(text, "manifest", partition, manifest.number());
        line(text, "writer", manifest.writer().generation(), manifest.writer().leaderEpoch());
        line(text, "offsets", manifest.logStartOffset(), manifest.endOffset());
        manifest.epochs().entries().forEach(entry -> line(text, "epoch", entry.epoch(), entry.startOffset()));
        manifest.pages().forEach(page -> line(text, "page", HEX.toHexDigits(page.objectId())));
        manifest.recent().forEach(segment -> line(text, segment));
        manifest.garbage().forEach(garbage -> line(text, "garbage", garbage.name(), garbage.dueMs()));
        manifest.displaced().forEach(each -> line(text, "displaced", HEX.toHexDigits(each.page().objectId()), each.firstOffset(), each.sinceMs()));
        return seal(text);
    }

    static byte[] encode(Manifest.Page page) {
        StringBuilder text = new StringBuilder();
        line(text, "page", HEX.toHexDigits(page.objectId()));
        page.segments().forEach(segment -> line(text, segment));
        return seal(text);
    }

    private static void line(StringBuilder text, RemoteSegment segment) {
        line(text, "segment", segment.baseOffset(), segment.endOffset(), segment.leaderEpoch(), HEX.toHexDigits(segment.objectId()),
                segment.recordBytes(), segment.index().length(), HEX.toHexDigits(segment.index().checksum()), segment.snapshot().length(),
                HEX.toHexDigits(segment.snapshot().checksum()), segment.maxTimestamp(), segment.retentionTimestamp());
    }

    private static void line(StringBuilder text, String kind, Object... fields) {
        text.append(kind);
        Stream.of(fields).forEach(field -> text.append(' ').append(field));
        text.append('\n');
    }

    private static byte[] seal(StringBuilder lines) {
        String text = VERSION + "\n" + lines;
        return (text + CHECKSUM + HEX.toHexDigits(Checksums.of(text.getBytes(StandardCharsets.UTF_8))) + "\n").getBytes(StandardCharsets.UTF_8);
    }

    static Head decode(String key, String partition, long number, byte[] bytes) {
        Map<String, List<String[]>> lines = lines(key, bytes, "manifest " + partition + " " + number);
        String[] writer = lines.get("writer").get(0);
        String[] offsets = lines.get("offsets").get(0);
        EpochHistory epochs = new EpochHistory(all(lines, "epoch", line -> new EpochHistory.Entry(parseInt(line[1]), parseLong(line[2]))));
        return new Head(new Manifest(idOf(number, bytes), new Manifest.Writer(parseLong(writer[1]), parseInt(writer[2])), parseLong(offsets[1]),
                parseLong(offsets[2]), epochs, all(lines, "page", ManifestFormat::unreadPage), all(lines, "segment", ManifestFormat::segment),
                all(lines, "garbage", line -> new Manifest.Garbage(line[1], parseLong(line[2]))),
                all(lines, "displaced", line -> new Manifest.Displaced(unreadPage(line), parseLong(line[2]), parseLong(line[3])))));
    }

    static Manifest.Id idOf(long number, byte[] bytes) {
        return new Manifest.Id(number, Checksums.of(bytes));
    }

    private static Manifest.Page unreadPage(String[] line) {
        return new Manifest.Page(HexFormat.fromHexDigitsToLong(line[1]), List.of());
    }

    static Manifest.Page decodePage(String key, long objectId, byte[] bytes) {
        return new Manifest.Page(objectId, all(lines(key, bytes, "page " + HEX.toHexDigits(objectId)), "segment", ManifestFormat::segment));
    }

    private static RemoteSegment segment(String[] line) {
        return new RemoteSegment(parseLong(line[1]), parseLong(line[2]), parseInt(line[3]), HexFormat.fromHexDigitsToLong(line[4]), parseInt(line[5]),
                new RemoteSegment.Part(parseInt(line[6]), HexFormat.fromHexDigits(line[7])),
                new RemoteSegment.Part(parseInt(line[8]), HexFormat.fromHexDigits(line[9])), parseLong(line[10]), parseLong(line[11]));
    }

    private static <T> List<T> all(Map<String, List<String[]>> lines, String kind, Function<String[], T> parser) {
        return lines.getOrDefault(kind, List.of()).stream().map(parser).toList();
    }

    /** Verifies an object, and returns the fields of its lines after the title, by kind. */
    private static Map<String, List<String[]>> lines(String key, byte[] bytes, String title) {
        int length = bytes.length - CHECKSUM_LINE_BYTES;
        if (length < 0 || !new String(bytes, length, CHECKSUM_LINE_BYTES, StandardCharsets.UTF_8)
                .equals(CHECKSUM + HEX.toHexDigits(Checksums.of(bytes, length)) + "\n")) {
            throw DamagedObjectException.of(key, "is damaged: its checksum is wrong");
        }
        String text = new String(bytes, 0, length, StandardCharsets.UTF_8);
        if (!text.startsWith(VERSION + "\n")) {
            throw new DamagedObjectException("Object " + key + " was written by a later release of Milena. Upgrade this broker");
        }
        if (!text.startsWith(title + "\n", VERSION.length() + 1)) {
            throw DamagedObjectException.of(key, "has the content of another object");
        }
        return text.lines().skip(2).map(line -> line.split(" ")).collect(Collectors.groupingBy(fields -> fields[0]));
    }
}
