package org.milena.jms.message;

import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The classes that a received ObjectMessage may contain: the JDK's value types and collections, and those that are configured. Immutable. */
public final class ObjectFilter {

    static final String SYSTEM_PROPERTY = "milena.jms.allowed.packages";

    private static final String ENVIRONMENT_VARIABLE = "MILENA_JMS_ALLOWED_PACKAGES";
    private static final String EVERYTHING = "*";
    private static final Set<String> VALUE_PACKAGES = Set.of("java.math", "java.time", "java.time.chrono", "java.time.zone");
    private static final Set<String> COLLECTION_PACKAGES = Set.of("java.util", "java.util.concurrent");
    /** With their nested classes. URL and InetAddress are absent on purpose: using one can query a name server. */
    private static final List<String> VALUE_CLASSES = List.of("java.lang.String", "java.lang.Boolean", "java.lang.Character", "java.lang.Number",
            "java.lang.Byte", "java.lang.Short", "java.lang.Integer", "java.lang.Long", "java.lang.Float", "java.lang.Double", "java.lang.Enum",
            "java.lang.StringBuffer", "java.lang.StringBuilder", "java.net.URI", "java.sql.Date", "java.sql.Time", "java.sql.Timestamp",
            "java.util.BitSet", "java.util.Calendar", "java.util.Currency", "java.util.Date", "java.util.GregorianCalendar", "java.util.Locale",
            "java.util.SimpleTimeZone", "java.util.TimeZone", "java.util.UUID", "sun.util.calendar.ZoneInfo",
            "java.util.concurrent.atomic.AtomicBoolean", "java.util.concurrent.atomic.AtomicInteger", "java.util.concurrent.atomic.AtomicLong",
            // The serialized forms of collections contain these.
            "java.util.CollSer", "java.util.Collections", "java.util.EnumSet", "java.util.concurrent.ConcurrentHashMap",
            "java.util.concurrent.locks.ReentrantLock", "java.util.concurrent.locks.AbstractQueuedSynchronizer",
            "java.util.concurrent.locks.AbstractOwnableSynchronizer");

    private final List<String> allowed;

    private ObjectFilter(List<String> allowed) {
        this.allowed = allowed;
    }

    /**
     * Returns a filter that also allows what the system property {@value #SYSTEM_PROPERTY} lists, or without it the environment variable
     * {@value #ENVIRONMENT_VARIABLE}.
     *
     * @param allowedPackages packages, which include their subpackages, and classes, separated by commas; {@code *} for everything; null for none
     * @throws IllegalArgumentException if an entry is not such a name
     */
    public static ObjectFilter of(String allowedPackages) {
        List<String> names = new ArrayList<>();
        parse(allowedPackages, "allowedPackages", names);
        String property = System.getProperty(SYSTEM_PROPERTY);
        parse(property == null ? System.getenv(ENVIRONMENT_VARIABLE) : property, property == null ? ENVIRONMENT_VARIABLE : SYSTEM_PROPERTY, names);
        return new ObjectFilter(List.copyOf(names));
    }

    /** An array runs no code, and its elements are checked one by one. A dynamic proxy needs {@link Proxy}, its interfaces and its handler. */
    boolean allows(Class<?> type) {
        if (type.isArray() || type.isPrimitive() || allowed.contains(EVERYTHING)) {
            return true;
        }
        return covers(allowed, nameOf(type)) || isJdkValue(type);
    }

    /** The name by which a class is allowed. */
    static String nameOf(Class<?> type) {
        return Proxy.isProxyClass(type) ? Proxy.class.getName() : type.getName();
    }

    private static boolean isJdkValue(Class<?> type) {
        boolean collection = Collection.class.isAssignableFrom(type) || Map.class.isAssignableFrom(type);
        return covers(VALUE_CLASSES, type.getName()) || VALUE_PACKAGES.contains(type.getPackageName())
                || collection && !type.isInterface() && COLLECTION_PACKAGES.contains(type.getPackageName())
                || type.isEnum() && type.getName().startsWith("java.");
    }

    private static boolean covers(List<String> entries, String name) {
        for (String entry : entries) {
            if (name.startsWith(entry) && (name.length() == entry.length() || ".$".indexOf(name.charAt(entry.length())) >= 0)) {
                return true;
            }
        }
        return false;
    }

    private static void parse(String list, String setting, List<String> names) {
        for (String entry : list == null ? new String[0] : list.split(",")) {
            String name = entry.strip();
            if (name.isEmpty()) {
                continue;
            }
            if (!name.equals(EVERYTHING) && !isQualifiedName(name)) {
                throw new IllegalArgumentException("'" + name + "' in " + setting + " is not the name of a package or class. Separate names by "
                        + "commas, as in com.example.orders,com.example.Money. A package includes its subpackages, and * alone allows every class.");
            }
            names.add(name);
        }
    }

    private static boolean isQualifiedName(String name) {
        for (String part : name.split("\\.", -1)) {
            if (part.isEmpty() || !Character.isJavaIdentifierStart(part.codePointAt(0))
                    || !part.codePoints().allMatch(Character::isJavaIdentifierPart)) {
                return false;
            }
        }
        return true;
    }
}
