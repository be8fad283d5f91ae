package org.milena.tests.architecture;

import static java.util.stream.Collectors.joining;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import com.tngtech.archunit.library.cycle_detection.Cycle;
import com.tngtech.archunit.library.cycle_detection.CycleDetector;
import com.tngtech.archunit.library.cycle_detection.Edge;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Type;

/**
 * Finds cycles between packages, including those through inlined constants. ArchUnit misses such a use, because no instruction refers to the
 * constant's class, but javac lists that class in the constant pool. It does not for a constant in an annotation or a case label, so
 * the imports of the source count as well.
 */
final class PackageCycles extends ArchCondition<JavaClass> {

    /** The tag of {@code CONSTANT_Class} in a class file. */
    private static final int CLASS_ENTRY = 7;
    private static final Pattern IMPORTED_CLASS = Pattern.compile("(?m)^import (?:static )?((?:[a-z]\\w*\\.)+[A-Z]\\w*)");

    private final UnaryOperator<String> sliceOf;
    private final BiPredicate<JavaClass, String> isExempt;
    /** For each dependency between two slices, the first use that was found. */
    private final Map<List<String>, String> examples = new HashMap<>();
    private final Set<String> slices = new HashSet<>();

    /**
     * @param sliceOf  maps a package to its slice; dependencies within a slice are ignored
     * @param isExempt whether a class may use a package although that closes a cycle
     */
    PackageCycles(String description, UnaryOperator<String> sliceOf, BiPredicate<JavaClass, String> isExempt) {
        super(description);
        this.sliceOf = sliceOf;
        this.isExempt = isExempt;
    }

    @Override
    public void init(Collection<JavaClass> classes) {
        examples.clear();
        slices.clear();
        classes.forEach(type -> slices.add(sliceOf.apply(type.getPackageName())));
    }

    @Override
    public void check(JavaClass origin, ConditionEvents events) {
        String originSlice = sliceOf.apply(origin.getPackageName());
        for (String target : classesUsedBy(origin)) {
            String targetPackage = target.substring(0, Math.max(0, target.lastIndexOf('.')));
            String targetSlice = sliceOf.apply(targetPackage);
            boolean crossesSlices = slices.contains(targetSlice) && !targetSlice.equals(originSlice);
            if (crossesSlices && !isExempt.test(origin, targetPackage)) {
                examples.putIfAbsent(List.of(originSlice, targetSlice), origin.getName() + " uses " + target);
            }
        }
    }

    @Override
    public void finish(ConditionEvents events) {
        List<Edge<String>> edges = examples.keySet().stream().map(pair -> Edge.create(pair.get(0), pair.get(1))).toList();
        for (Cycle<Edge<String>> cycle : CycleDetector.detectCycles(slices, edges)) {
            String uses = cycle.getEdges().stream().map(edge -> examples.get(List.of(edge.getOrigin(), edge.getTarget()))).collect(joining("; "));
            events.add(SimpleConditionEvent.violated(cycle, "Cycle: " + uses));
        }
    }

    /** ArchUnit adds the types that occur only in signatures or annotations, which have no class entry in the constant pool. */
    private static Set<String> classesUsedBy(JavaClass origin) {
        Set<String> names = classesInConstantPool(origin);
        names.addAll(importedClasses(origin));
        origin.getDirectDependenciesFromSelf().forEach(dependency -> names.add(dependency.getTargetClass().getBaseComponentType().getName()));
        return names;
    }

    /** Empty for a nested or a generated class, which has no file of its name among the module's sources. */
    private static List<String> importedClasses(JavaClass origin) {
        String classFile = origin.getSource().orElseThrow().getUri().toString();
        Path source = Path.of(URI.create(classFile.replace("/target/classes/", "/src/main/java/").replaceFirst("\\.class$", ".java")));
        if (!Files.exists(source)) {
            return List.of();
        }
        try {
            return IMPORTED_CLASS.matcher(Files.readString(source)).results().map(match -> match.group(1)).toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Set<String> classesInConstantPool(JavaClass origin) {
        ClassReader reader = read(origin);
        char[] buffer = new char[reader.getMaxStringLength()];
        Set<String> names = new TreeSet<>();
        for (int index = 1; index < reader.getItemCount(); index++) {
            int offset = reader.getItem(index); // 0 for the second slot of a long or a double
            if (offset > 0 && reader.readByte(offset - 1) == CLASS_ENTRY) {
                names.add(Type.getObjectType(reader.readUTF8(offset, buffer)).getClassName());
            }
        }
        return names;
    }

    private static ClassReader read(JavaClass type) {
        try (InputStream in = type.getSource().orElseThrow().getUri().toURL().openStream()) {
            return new ClassReader(in);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
