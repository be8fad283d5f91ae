package org.milena.tests.acceptance;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.milena.tests.acceptance.cluster.Database;
import org.milena.tests.acceptance.cluster.Installation;
import org.milena.tests.acceptance.cluster.Server;

/** What a server and the metadata database hold. The server's heap of 1 GiB must be resident from its start. */
final class Footprint {

    private static final long HEAP_KIB = 1 << 20;
    private static final String TABLES = """
            SELECT format('%s %s KiB, %s live rows, %s dead rows', relname, pg_total_relation_size(relid) / 1024, n_live_tup, n_dead_tup)
            FROM pg_stat_user_tables WHERE relname LIKE 'milena%' ORDER BY relname""";

    /** A resource, and by how much it may vary although it does not grow. */
    enum Resource {
        LIVE_HEAP_KIB(16 << 10), THREADS(16), DESCRIPTORS(32), NATIVE_KIB(32 << 10), DATABASE_KIB(2 << 10);

        private final long tolerance;

        Resource(long tolerance) {
            this.tolerance = tolerance;
        }

        long tolerance() {
            return tolerance;
        }
    }

    private Footprint() {
    }

    /** Causes a full collection. The directory gets the histogram of classes and the sizes of the tables, which show what has grown. */
    static Map<Resource, Long> of(Server server, Database database, Path directory) throws IOException, SQLException {
        long pid = server.jvm().orElseThrow().pid();
        Path process = Path.of("/proc", Long.toString(pid));
        List<String> histogram = Installation.run(Path.of(System.getProperty("java.home"), "bin", "jcmd"), pid, "GC.class_histogram");
        Files.write(Files.createDirectories(directory).resolve("classes.txt"), histogram);
        List<String> status = Files.readAllLines(process.resolve("status"));
        Map<Resource, Long> footprint = new EnumMap<>(Resource.class);
        footprint.put(Resource.LIVE_HEAP_KIB, column(histogram, "Total", 2) >> 10);
        footprint.put(Resource.THREADS, column(status, "Threads:", 1));
        footprint.put(Resource.NATIVE_KIB, column(status, "RssAnon:", 1) - HEAP_KIB);
        try (Stream<Path> descriptors = Files.list(process.resolve("fd")); Connection connection = database.connect()) {
            footprint.put(Resource.DESCRIPTORS, descriptors.count());
            List<String> tables = Database.query(connection, TABLES);
            Files.write(directory.resolve("tables.txt"), tables);
            footprint.put(Resource.DATABASE_KIB, tables.stream().mapToLong(table -> Long.parseLong(table.split(" ")[1])).sum());
        }
        return footprint;
    }

    private static long column(List<String> lines, String first, int index) {
        return Long.parseLong(lines.stream().filter(line -> line.startsWith(first)).findAny().orElseThrow().split("\\s+")[index]);
    }
}
