package org.milena.testing;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/**
 * Gives a partition in a directory bucket displaced records without a restore: it writes the next manifest, in which the uploaded segments are also
 * listed as displaced. The leader must be idle, and reads that manifest when its next upload conflicts with it.
 */
public final class DisplacedObjects {

    /** It is negative as a number. */
    public static final String ID = "f00000000000002a";
    public static final Instant SINCE = Instant.parse("2026-03-04T05:06:07Z");

    private DisplacedObjects() {
    }

    /** Displaces the records of partition 0 from this offset on, and returns the files of their objects in offset order. */
    public static List<Path> create(Path bucket, String clusterId, String topicId, long firstOffset) throws IOException {
        String prefix = clusterId + "/0/" + topicId + "/0/";
        Path partition = bucket.resolve(prefix);
        long latest;
        try (Stream<Path> manifests = Files.list(partition.resolve("manifest"))) {
            latest = manifests.map(file -> file.getFileName().toString()).filter(name -> name.matches("\\d+")).mapToLong(Long::parseLong).max()
                    .orElseThrow();
        }
        List<String> lines = Files.readAllLines(partition.resolve("manifest/" + latest));
        List<String> segments = lines.stream().filter(line -> line.startsWith("segment ")).toList();
        write(partition.resolve("page-" + ID), Stream.concat(Stream.of(lines.get(0), "page " + ID), segments.stream()));
        write(partition.resolve("manifest/" + (latest + 1)), Stream.of(List.of(lines.get(0), "manifest " + prefix + " " + (latest + 1)),
                lines.subList(2, lines.size() - 1), List.of("displaced " + ID + " " + firstOffset + " " + SINCE.toEpochMilli()))
                .flatMap(List::stream));
        try (Stream<Path> files = Files.list(partition)) {
            return files.filter(file -> file.getFileName().toString().matches("\\d+-\\d+-\\p{XDigit}{16}"))
                    .sorted(Comparator.comparingLong(file -> Long.parseLong(file.getFileName().toString().split("-")[0]))).toList();
        }
    }

    private static void write(Path object, Stream<String> lines) throws IOException {
        String text = String.join("\n", lines.toList()) + "\n";
        CRC32C checksum = new CRC32C();
        checksum.update(text.getBytes(StandardCharsets.UTF_8));
        Files.createDirectories(object.getParent());
        Files.move(Files.writeString(object.resolveSibling("unfinished"), text + "crc32c %08x\n".formatted(checksum.getValue())), object);
    }
}
