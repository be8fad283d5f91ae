package org.milena.connector.json;

import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Parameter;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Where Jackson's annotations of one class ask for something that JSON-B, which ignores them, would lose or disclose. They are read by name, because
 * Jackson belongs to the application.
 *
 * @param annotated    whether the class has any of them
 * @param boundNames   the members that Jackson reads because an annotation names them
 * @param bindsAnyName whether Jackson also reads members that no property of the class names
 * @param faults       the fields and getters that must be null for the class to be written by JSON-B, each with what would go wrong
 * @param hasTypeId    whether Jackson tells the class from the other subtypes of a supertype by an added member
 */
record JacksonMapping(boolean annotated, Set<String> boundNames, boolean bindsAnyName, Map<Member, String> faults, boolean hasTypeId) {

    static final JacksonMapping NONE = new JacksonMapping(false, Set.of(), false, Map.of(), false);

    private static final Set<String> TREES = Set.of("com.fasterxml.jackson.core.TreeNode", "tools.jackson.core.TreeNode");

    /** One of Jackson's annotations on a class or one of its elements. */
    private record Mark(AnnotatedElement element, Annotation annotation) {

        boolean is(String... names) {
            return List.of(names).contains(annotation.annotationType().getSimpleName());
        }

        /** The attribute's value as text; that of an array has several. Empty if this version of Jackson lacks the attribute. */
        List<String> values(String attribute) {
            Object value = JsonClass.attribute(annotation, attribute);
            Stream<?> values = value instanceof Object[] array ? Arrays.stream(array) : Stream.ofNullable(value);
            return values.map(each -> each instanceof Class<?> type ? type.getName() : each.toString()).filter(each -> !each.isEmpty()).toList();
        }

        boolean has(String attribute, String... anyOf) {
            return values(attribute).stream().anyMatch(List.of(anyOf)::contains);
        }

        /** Null for the annotation of a class or a constructor. */
        String property() {
            if (element instanceof Parameter parameter) {
                return parameter.getName();
            }
            return element instanceof Field || element instanceof Method ? JsonClass.propertyName((Member) element) : null;
        }

        boolean isOnClass() {
            return element instanceof Class;
        }
    }

    static JacksonMapping of(Class<?> type) {
        List<Mark> marks = marks(type);
        if (marks.isEmpty()) {
            return NONE;
        }
        List<Member> written = JsonClass.of(type).writable();
        Map<Member, String> faults = new LinkedHashMap<>();
        for (Member member : written) {
            marks.stream().filter(mark -> withholds(mark, member, marks)).findFirst().ifPresent(mark -> faults.put(member,
                    "publish " + JsonClass.propertyName(member) + " despite @" + mark.annotation().annotationType().getSimpleName()));
        }
        Set<String> writtenNames = new HashSet<>(written.stream().map(JsonClass::propertyName).toList());
        for (Member member : writtenByJackson(type, marks)) {
            String property = JsonClass.propertyName(member);
            if (!writtenNames.contains(property) && !JsonClass.isIgnored(type, property)) {
                faults.put(member, "leave out " + property + ", which Jackson writes");
            }
        }
        boolean bindsAnyName = marks.stream().anyMatch(mark -> mark.is("JsonAnySetter", "JsonUnwrapped")
                || mark.is("JsonTypeInfo", "JsonSubTypes") && mark.element() == type);
        return new JacksonMapping(true, boundNames(type, marks), bindsAnyName, faults, hasTypeId(type, marks));
    }

    /** Whether the class is a {@code JsonNode}. */
    static boolean isTree(Class<?> type) {
        return JsonClass.supertypes(type).anyMatch(each -> TREES.contains(each.getName()));
    }

    /** Returns a class that is written for Jackson and that the type contains, or null. */
    static Class<?> findIn(Type type) {
        return JsonClass.findIn(type, each -> isTree(each) || !marks(each).isEmpty());
    }

    private static List<Mark> marks(Class<?> type) {
        List<AnnotatedElement> elements = new ArrayList<>();
        JsonClass.supertypes(type).filter(each -> !JsonClass.isPlatform(each)).forEach(each -> {
            elements.add(each);
            elements.addAll(List.of(each.getDeclaredFields()));
            Stream.<Executable>concat(Arrays.stream(each.getDeclaredMethods()), Arrays.stream(each.getDeclaredConstructors())).forEach(code -> {
                elements.add(code);
                elements.addAll(List.of(code.getParameters()));
            });
        });
        return elements.stream().flatMap(element -> jacksonAnnotations(element).map(annotation -> new Mark(element, annotation))).toList();
    }

    /** Includes those in an application's own annotation that has {@code @JacksonAnnotationsInside}. */
    private static Stream<Annotation> jacksonAnnotations(AnnotatedElement element) {
        return Arrays.stream(element.getDeclaredAnnotations()).flatMap(annotation -> {
            Class<?> type = annotation.annotationType();
            if (isJacksons(type.getName())) {
                return Stream.of(annotation);
            }
            boolean isBundle = Arrays.stream(type.getDeclaredAnnotations())
                    .anyMatch(each -> each.annotationType().getSimpleName().equals("JacksonAnnotationsInside"));
            return isBundle && type != element ? jacksonAnnotations(type) : Stream.empty();
        });
    }

    private static boolean isJacksons(String className) {
        return className.startsWith("com.fasterxml.jackson.") || className.startsWith("tools.jackson.");
    }

    /** Whether the annotation keeps Jackson from writing the member's value as it is. */
    private static boolean withholds(Mark mark, Member member, List<Mark> marks) {
        String property = JsonClass.propertyName(member);
        if (mark.isOnClass()) {
            return withholdsByClass(mark, property, marks);
        }
        if (!property.equals(mark.property())) {
            return false;
        }
        if (mark.is("JsonIgnore")) {
            boolean hidesOnlySetter = isForReading(mark) && isExplicit(property, marks);
            return mark.has("value", "true") && !hidesOnlySetter;
        }
        return mark.is("JsonProperty") && mark.has("access", "WRITE_ONLY")
                || mark.is("JsonIgnoreProperties") && !mark.values("value").isEmpty() && mark.has("allowGetters", "false")
                || mark.is("JsonIncludeProperties", "JsonBackReference", "JsonFilter")
                || hasOwnSerializer(mark);
    }

    private static boolean withholdsByClass(Mark mark, String property, List<Mark> marks) {
        List<String> names = new ArrayList<>(List.of(property));
        marks.stream().filter(each -> each.is("JsonProperty", "JsonGetter") && property.equals(each.property()))
                .forEach(each -> names.addAll(each.values("value")));
        boolean listed = names.stream().anyMatch(name -> mark.has("value", name) || mark.values("value").stream()
                .anyMatch(each -> each.replaceAll("[-_]", "").equalsIgnoreCase(name)));
        if (mark.is("JsonAutoDetect") && mark.has("getterVisibility", "NONE")) {
            boolean byField = showsFields(mark)
                    && JsonClass.fields((Class<?>) mark.element()).stream().anyMatch(field -> field.getName().equals(property));
            return !byField && !isExplicit(property, marks);
        }
        return mark.is("JsonIgnoreProperties") && listed && mark.has("allowGetters", "false")
                || mark.is("JsonIncludeProperties") && !listed
                || mark.is("JsonIgnoreType") && mark.has("value", "true")
                || mark.is("JsonFilter")
                || hasOwnSerializer(mark);
    }

    private static boolean isForReading(Mark mark) {
        return mark.element() instanceof Parameter || mark.element() instanceof Method method && method.getParameterCount() > 0;
    }

    private static boolean isExplicit(String property, List<Mark> marks) {
        return marks.stream().anyMatch(mark -> mark.is("JsonProperty", "JsonGetter") && property.equals(mark.property()) && !isForReading(mark));
    }

    private static boolean showsFields(Mark mark) {
        return mark.is("JsonAutoDetect") && mark.has("fieldVisibility", "ANY");
    }

    /** Jackson's own serializers change only the notation. One of the application may mask or encrypt. */
    private static boolean hasOwnSerializer(Mark mark) {
        return mark.is("JsonSerialize") && Stream.of("using", "contentUsing", "converter", "contentConverter")
                .flatMap(attribute -> mark.values(attribute).stream()).anyMatch(name -> !isJacksons(name));
    }

    /** The fields and methods that Jackson writes only because of an annotation. */
    private static List<Member> writtenByJackson(Class<?> type, List<Mark> marks) {
        List<Member> members = new ArrayList<>(marks.stream().anyMatch(JacksonMapping::showsFields) ? JsonClass.fields(type) : List.of());
        for (Mark mark : marks) {
            boolean exposes = mark.is("JsonProperty", "JsonGetter", "JsonAnyGetter", "JsonUnwrapped", "JsonRawValue", "JsonSerialize")
                    || mark.is("JsonValue") && mark.element() instanceof Field;
            if (exposes && mark.property() != null && !isForReading(mark) && !Modifier.isStatic(((Member) mark.element()).getModifiers())) {
                members.add((Member) mark.element());
            }
        }
        members.removeIf(member -> marks.stream().anyMatch(mark -> JsonClass.propertyName(member).equals(mark.property())
                && (mark.is("JsonIgnore") || mark.has("access", "WRITE_ONLY"))));
        return members;
    }

    private static Set<String> boundNames(Class<?> type, List<Mark> marks) {
        List<String> fields = JsonClass.fields(type).stream().map(Field::getName).toList();
        Set<String> names = new HashSet<>(marks.stream().anyMatch(JacksonMapping::showsFields) ? fields : List.of());
        for (Mark mark : marks) {
            boolean settable = isForReading(mark) || mark.property() != null && fields.contains(mark.property());
            if (mark.is("JsonProperty", "JsonSetter", "JsonAlias") && settable && !mark.has("access", "READ_ONLY")) {
                names.addAll(mark.values("value").isEmpty() ? List.of(mark.property()) : mark.values("value"));
            }
        }
        return names;
    }

    private static boolean hasTypeId(Class<?> type, List<Mark> marks) {
        return JsonClass.typeKeys(type).isEmpty() && marks.stream().anyMatch(mark -> mark.is("JsonTypeInfo") && mark.isOnClass()
                && !mark.has("use", "NONE", "DEDUCTION") && !mark.has("include", "EXISTING_PROPERTY"));
    }
}
