package org.milena.broker.log;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.common.Uuid;

/**
 * An empty file that says that only this release has changed a log since it was created or got its first {@link ManifestFile}. So a missing manifest
 * is told from one that Apache Kafka or an earlier release has deleted, together with this file. Its name has the topic id, for the times when no
 * manifest does.
 */
final class ManifestMarker {

    private static final String PREFIX = "milena-manifest-";
    private static final Pattern NAME = Pattern.compile(PREFIX + "([\\w-]{22})" + Pattern.quote(LogNames.DELETED));

    private ManifestMarker() {
    }

    static boolean hasName(String name) {
        return name.startsWith(PREFIX) && NAME.matcher(name).matches();
    }

    /** Empty if none of these file names is a marker's. */
    static Optional<Uuid> topicIdIn(Collection<String> names) {
        return names.stream().filter(ManifestMarker::hasName).findAny().map(NAME::matcher).filter(Matcher::matches)
                .map(name -> Uuid.fromString(name.group(1)));
    }

    /** It becomes durable with the next change of the directory. */
    static void create(Disk disk, Path directory, Uuid topicId) throws IOException {
        if (!topicId.equals(Uuid.ZERO_UUID)) {
            disk.open(directory.resolve(PREFIX + topicId + LogNames.DELETED), Disk.Mode.CREATE).close();
        }
    }

    /** The caller syncs the directory. */
    static void delete(Disk disk, Path directory) throws IOException {
        for (Path file : disk.list(directory)) {
            if (hasName(file.getFileName().toString())) {
                disk.delete(file);
            }
        }
    }
}
