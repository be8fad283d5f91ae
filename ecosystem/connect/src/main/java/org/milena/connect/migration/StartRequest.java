package org.milena.connect.migration;

import java.util.List;

/**
 * The request that starts a migration.
 *
 * @param groups  the consumer groups whose offsets are migrated; may be null
 * @param schemas whether to migrate the schemas: through the source's registry if its URL is given, otherwise by mirroring {@code _schemas}
 */
public record StartRequest(String name, Source source, List<String> topics, List<String> groups, boolean schemas) {
}
