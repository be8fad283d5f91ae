package org.milena.common.config;

import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.config.ConfigDef.Type;
import org.apache.kafka.common.config.ConfigException;
import org.milena.common.config.ConfigKey.PathUse;
import org.milena.common.config.ConfigProblem.Kind;
import org.milena.common.text.ShellSyntax;

/**
 * A config's value, which is taken literally even if it has {@link ShellSyntax}. Expanding it would move the data of an installation that has been
 * running with the literal path. Such a path is refused where that is safe, and causes a warning otherwise.
 */
public final class ConfigLiteral {

    /** Which paths with shell syntax are refused. One that exists literally never is. */
    public enum Refuse {
        /** For a new installation. */
        ALL,
        /** Those that would be created now. No earlier start can have used them. */
        CREATED,
        NONE
    }

    /** Keys of other libraries, which have no declaration. */
    private static final Pattern FOREIGN_PATH = Pattern.compile(".*[.](location|path|dir|keytab)");
    private static final Pattern FOREIGN_PLAIN = Pattern.compile(".*[.](user|username|principal|id)");
    /** A reference to one of Kafka's config providers, which a Connect worker resolves. */
    private static final Pattern PROVIDER = Pattern.compile("\\$\\{\\w+:[^}]*}");
    private static final Pattern FILE_URL = Pattern.compile("(?s)file:(?://)?(.*)");
    /** The parameters may contain a password. H2 expands a leading tilde itself. */
    private static final Pattern H2_URL = Pattern.compile("(?s)jdbc:h2:(?!tcp:|ssl:|mem:)(?:file:)?(~?)([^;]*).*");
    private static final Pattern OTHER_URL = Pattern.compile("(?s)[a-z][a-z\\d]+://.*");

    private final String name;
    private final String value;
    private final String place;
    private final Type type;
    private final PathUse use;

    private ConfigLiteral(String name, String value, String place, Type type, PathUse use) {
        this.name = name;
        this.value = value.strip();
        this.place = place;
        this.type = type;
        this.use = use;
    }

    /** @param name as it is written, with any prefix */
    public static ConfigLiteral of(ConfigKey key, String name, String value, String place) {
        return new ConfigLiteral(name, value, place, key.type(), key.pathUse());
    }

    /** The data directory, which is checked before it is created and before any file in it is read. */
    public static ConfigLiteral ofDataDirectory(String name, String value, String place) {
        return new ConfigLiteral(name, value, place, Type.STRING, PathUse.WRITTEN);
    }

    /** A key of Kafka's clients, of its Connect worker or of Flink. Its name tells what it is, and in doubt it is a secret. */
    public static ConfigLiteral ofForeignKey(String name, String value, String place) {
        boolean path = FOREIGN_PATH.matcher(name).matches();
        Type type = path || FOREIGN_PLAIN.matcher(name).matches() ? Type.LIST : Type.PASSWORD;
        return new ConfigLiteral(name, PROVIDER.matcher(value).replaceAll(""), place, type, path ? PathUse.READ : PathUse.NONE);
    }

    /**
     * Returns the warning for a value with shell syntax.
     *
     * @throws ConfigException if it is a path that is refused; the message has the place and the remedy
     */
    public Optional<ConfigProblem> check(Refuse refuse) {
        if (paths().isEmpty()) {
            return checkValue();
        }
        List<String> suspects = paths().stream().filter(path -> !ShellSyntax.inPath(path).isEmpty()).toList();
        List<String> refused = suspects.stream().filter(path -> isRefused(path, refuse)).toList();
        if (!refused.isEmpty()) {
            throw new ConfigException(takenLiterally(refused) + ShellSyntax.remedy(syntax(refused))
                    + ". If the name is intended, create the path first");
        }
        if (suspects.isEmpty()) {
            return Optional.empty();
        }
        boolean hasData = use == PathUse.WRITTEN && suspects.stream().anyMatch(this::exists);
        return Optional.of(new ConfigProblem(Kind.LITERAL_PATH, name, place, absolute(suspects), takenLiterally(suspects)
                + ShellSyntax.remedy(syntax(suspects)) + (hasData ? ", but first stop the server and move the data to the intended path." : ".")));
    }

    /** What an error about this config should add, such as {@code has quotes}. It does not describe a secret. */
    public Optional<String> hint() {
        List<ShellSyntax> found = paths().isEmpty() ? syntaxOfValue() : syntax(paths());
        return found.isEmpty() ? Optional.empty() : Optional.of(has(found));
    }

    private String has(List<ShellSyntax> found) {
        return "has " + (type == Type.PASSWORD ? "quotes, a variable or a trailing comment" : ShellSyntax.describe(found));
    }

    private Optional<ConfigProblem> checkValue() {
        List<ShellSyntax> found = syntaxOfValue();
        if (found.isEmpty()) {
            return Optional.empty();
        }
        String remedy = type == Type.PASSWORD ? "Write only the secret itself" : ShellSyntax.remedy(found);
        return Optional.of(new ConfigProblem(Kind.LITERAL_VALUE, name, place, "",
                place + ": " + name + " " + has(found) + ", and is taken literally. " + remedy + ", unless that is intended."));
    }

    /** Principals are separated by semicolons. */
    private List<ShellSyntax> syntaxOfValue() {
        Stream<String> parts = type == Type.PASSWORD ? Stream.empty() : Stream.of(value.split(type == Type.LIST ? "," : ";"));
        return Stream.concat(Stream.of(value), parts).flatMap(part -> ShellSyntax.inValue(part.strip()).stream()).distinct().sorted().toList();
    }

    /** Empty if the value names no local path. */
    private List<String> paths() {
        if (use == PathUse.NONE) {
            return List.of();
        }
        Matcher h2 = H2_URL.matcher(value);
        if (h2.matches()) {
            return List.of((h2.group(1).isEmpty() ? "" : System.getProperty("user.home")) + h2.group(2) + ".mv.db");
        }
        Matcher file = FILE_URL.matcher(value);
        if (file.matches()) {
            return List.of(file.group(1));
        }
        if (name.endsWith(".url") || OTHER_URL.matcher(value).matches()) {
            return List.of();
        }
        return type == Type.LIST ? Stream.of(value.split(",")).map(String::strip).toList() : List.of(value);
    }

    private boolean isRefused(String path, Refuse refuse) {
        return !exists(path) && switch (refuse) {
            case ALL -> true;
            case CREATED -> use == PathUse.WRITTEN && canBeCreated(path);
            case NONE -> false;
        };
    }

    private boolean exists(String path) {
        return resolve(path).filter(Files::exists).isPresent();
    }

    /** A broker starts without a log directory that it cannot create, so an installation may have been running with such a path. */
    private static boolean canBeCreated(String path) {
        return Stream.iterate(resolve(path).orElse(null), each -> each != null, Path::getParent).filter(Files::exists).findFirst()
                .filter(Files::isDirectory).filter(Files::isWritable).isPresent();
    }

    private String takenLiterally(List<String> paths) {
        return place + ": " + name + " " + has(syntax(paths)) + ", and is taken literally as " + absolute(paths) + ". ";
    }

    private static List<ShellSyntax> syntax(List<String> paths) {
        return paths.stream().flatMap(path -> ShellSyntax.inPath(path).stream()).distinct().sorted().toList();
    }

    private static String absolute(List<String> paths) {
        return paths.stream().map(path -> resolve(path).map(Path::toString).orElse(path)).collect(Collectors.joining(", "));
    }

    private static Optional<Path> resolve(String path) {
        try {
            return Optional.of(Path.of(path).toAbsolutePath());
        } catch (InvalidPathException e) {
            return Optional.empty();
        }
    }
}
