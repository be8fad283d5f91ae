package org.milena.setup.jms;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.jboss.jandex.AnnotationInstance;
import org.jboss.jandex.AnnotationValue;
import org.jboss.jandex.ClassInfo;
import org.jboss.jandex.DotName;
import org.jboss.jandex.Index;
import org.milena.setup.jms.Application.Bean;
import org.milena.setup.jms.Application.Definition;

/** Reads the annotations and descriptors of a deployment, packed or not, without loading its classes. Descriptors override annotations. */
final class ApplicationScanner {

    private static final String MESSAGE_LISTENER = "jakarta.jms.MessageListener";
    /** The module of an EAR. Payara unpacks {@code a.jar} to {@code a_jar}. */
    private static final Pattern MODULE = Pattern.compile("^(?!WEB-INF/).*?[._][jw]ar/");
    private static final Pattern ADAPTER = Pattern.compile("(^|.*/)[^/]*[._]rar/.*");
    private static final Pattern DESCRIPTOR = Pattern.compile("(?:^|.*/)(?:META|WEB)-INF/([^/]+\\.xml)");

    private final Map<String, List<String>> supertypes = new HashMap<>();
    /** By module and bean name. */
    private final Map<List<String>, BeanParts> beans = new LinkedHashMap<>();
    private final Map<List<String>, String> wildFlyAdapters = new HashMap<>();
    private final Map<List<String>, Xml> payaraBeans = new HashMap<>();
    /** By scope and JNDI name. */
    private final Map<List<String>, Definition> definitions = new LinkedHashMap<>();
    private final Map<String, byte[]> descriptors = new LinkedHashMap<>();
    private final List<String> providerFiles = new ArrayList<>();
    private final List<Definition> artemisDestinations = new ArrayList<>();
    private final Mentions mentions = new Mentions();
    private boolean usesJms;

    /** A bean while its annotation and its descriptors are merged. */
    private static final class BeanParts {
        private final Map<String, String> properties = new HashMap<>();
        private String className = "";
        private String listener = "";
        private String annotatedAdapter = "";
        private boolean mapped;
    }

    private ApplicationScanner() {
    }

    static Application scan(String name, Path content) throws IOException {
        ApplicationScanner scanner = new ApplicationScanner();
        if (name.endsWith("-jms.xml")) {
            scanner.readArtemisFile(name, Files.readAllBytes(content));
        } else if (Files.isDirectory(content)) {
            scanner.readDirectory(content);
        } else {
            try (InputStream in = Files.newInputStream(content)) {
                scanner.readArchive("", in);
            }
        }
        scanner.descriptors.forEach(scanner::readDescriptor);
        return new Application(name, scanner.usesJms, scanner.beans.keySet().stream().map(scanner::bean).toList(),
                List.copyOf(scanner.definitions.values()), scanner.artemisDestinations, scanner.providerFiles, scanner.mentions.all());
    }

    private void readDirectory(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory, FileVisitOption.FOLLOW_LINKS)) {
            for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
                try (InputStream in = Files.newInputStream(file)) {
                    read(directory.relativize(file).toString().replace('\\', '/'), in);
                }
            }
        }
    }

    /** Does not close the stream, which may belong to an enclosing archive. */
    private void readArchive(String prefix, InputStream in) throws IOException {
        ZipInputStream zip = new ZipInputStream(in, ISO_8859_1);
        for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
            read(prefix + entry.getName(), zip);
        }
    }

    private void read(String path, InputStream in) throws IOException {
        if (ADAPTER.matcher(path).matches()) {
            return;
        }
        if (path.endsWith(".jar") || path.endsWith(".war")) {
            readArchive(path + "/", in);
        } else if (path.endsWith(".class")) {
            readClass(path, in.readAllBytes());
        } else if (DESCRIPTOR.matcher(path).matches()) {
            descriptors.put(path, in.readAllBytes());
        }
    }

    private void readClass(String path, byte[] content) {
        String constants = new String(content, ISO_8859_1);
        boolean refersToJms = constants.contains("jakarta/jms/");
        usesJms |= refersToJms;
        mentions.read(path, constants);
        ClassInfo type;
        try {
            type = Index.singleClass(new ByteArrayInputStream(content));
        } catch (IOException | RuntimeException e) {
            if (refersToJms || constants.contains("jakarta/ejb/MessageDriven")) {
                throw new SwitchException(path + " uses messaging, but is not a readable class (" + e + "). Rebuild or undeploy its application.");
            }
            return;
        }
        supertypes.put(type.name().toString(), Stream.concat(Stream.ofNullable(type.superName()), type.interfaceNames().stream())
                .map(DotName::toString).toList());
        for (AnnotationInstance annotation : type.declaredAnnotations()) {
            readAnnotation(module(path), type, annotation);
        }
    }

    private void readAnnotation(String module, ClassInfo type, AnnotationInstance annotation) {
        switch (annotation.name().toString()) {
            case "jakarta.ejb.MessageDriven" -> readBean(module, type, annotation);
            case "jakarta.jms.JMSDestinationDefinitions", "jakarta.jms.JMSConnectionFactoryDefinitions" ->
                    nested(annotation, "value").forEach(each -> readAnnotation(module, type, each));
            case "jakarta.jms.JMSDestinationDefinition" -> define(module, new Definition(value(annotation, "name"), false,
                    value(annotation, "resourceAdapter"), value(annotation, "interfaceName"), value(annotation, "destinationName"),
                    propertyNames(annotation)));
            case "jakarta.jms.JMSConnectionFactoryDefinition" -> define(module, new Definition(value(annotation, "name"), true,
                    value(annotation, "resourceAdapter"), value(annotation, "interfaceName"), "", propertyNames(annotation)));
            default -> { }
        }
    }

    private void readBean(String module, ClassInfo type, AnnotationInstance annotation) {
        String className = type.name().toString();
        String name = or(value(annotation, "name"), className.substring(Math.max(className.lastIndexOf('.'), className.lastIndexOf('$')) + 1));
        BeanParts bean = beans.computeIfAbsent(List.of(module, name), key -> new BeanParts());
        bean.className = className;
        bean.listener = value(annotation, "messageListenerInterface");
        bean.mapped = !value(annotation, "mappedName").isEmpty();
        bean.annotatedAdapter = value(type.declaredAnnotation("org.jboss.ejb3.annotation.ResourceAdapter"), "value");
        nested(annotation, "activationConfig").forEach(each -> bean.properties.put(value(each, "propertyName"), value(each, "propertyValue")));
    }

    private void readDescriptor(String path, byte[] content) {
        String module = module(path);
        String file = path.substring(path.lastIndexOf('/') + 1);
        mentions.read(path, new String(content, ISO_8859_1).replaceAll("(?s)<!--.*?-->", ""));
        switch (file) {
            case "application.xml", "ejb-jar.xml", "jboss-ejb3.xml", "web.xml", "web-fragment.xml" -> readStandard(module, Xml.parse(path, content));
            case "glassfish-ejb-jar.xml", "sun-ejb-jar.xml" -> Xml.parse(path, content).all("ejb")
                    .forEach(each -> payaraBeans.put(List.of(module, each.text("ejb-name")), each));
            case "glassfish-resources.xml", "payara-resources.xml" -> {
                if (new String(content, ISO_8859_1).contains("jmsra")) {
                    providerFiles.add(path);
                }
            }
            default -> {
                if (file.endsWith("-jms.xml") && new String(content, ISO_8859_1).contains("messaging-deployment")) {
                    readArtemisFile(path, content);
                }
            }
        }
    }

    private void readArtemisFile(String path, byte[] content) {
        Xml file = Xml.parse(path, content);
        Map<String, String> interfaces = Map.of("jms-queue", "jakarta.jms.Queue", "jms-topic", "jakarta.jms.Topic");
        for (String tag : List.of("jms-queue", "jms-topic")) {
            for (Xml destination : file.all(tag)) {
                Set<String> properties = destination.all("selector").isEmpty() ? Set.of() : Set.of("selector");
                destination.all("entry").forEach(entry -> artemisDestinations.add(
                        new Definition(entry.attribute("name"), false, "", interfaces.get(tag), destination.attribute("name"), properties)));
            }
        }
    }

    private void readStandard(String module, Xml descriptor) {
        for (Xml each : descriptor.all("message-driven")) {
            BeanParts bean = beans.computeIfAbsent(List.of(module, each.text("ejb-name")), key -> new BeanParts());
            bean.className = or(each.text("ejb-class"), bean.className);
            bean.listener = or(each.text("messaging-type"), bean.listener);
            bean.mapped |= !or(each.text("mapped-name"), each.text("message-destination-link")).isEmpty();
            bean.properties.putAll(activationProperties(each));
        }
        for (Xml each : descriptor.all("resource-adapter-binding")) {
            wildFlyAdapters.put(List.of(module, each.text("ejb-name")), each.text("resource-adapter-name"));
        }
        for (String tag : List.of("jms-destination", "jms-connection-factory")) {
            descriptor.all(tag).forEach(each -> define(module, new Definition(each.text("name"), tag.endsWith("factory"),
                    each.text("resource-adapter"), each.text("interface-name"), each.text("destination-name"),
                    each.all("property").stream().map(property -> property.text("name")).collect(Collectors.toSet()))));
        }
    }

    private void define(String module, Definition definition) {
        boolean local = !definition.jndiName().startsWith("java:") || definition.jndiName().matches("java:(comp|module)/.*");
        definitions.merge(List.of(local ? module : "", definition.jndiName()), definition, (earlier, later) -> new Definition(later.jndiName(),
                later.factory(), or(later.adapter(), earlier.adapter()), or(later.interfaceName(), earlier.interfaceName()),
                or(later.destinationName(), earlier.destinationName()),
                Stream.concat(earlier.properties().stream(), later.properties().stream()).collect(Collectors.toSet())));
    }

    private Bean bean(List<String> key) {
        BeanParts parts = beans.get(key);
        boolean listener = parts.listener.isEmpty() ? isMessageListener(parts.className, new HashSet<>()) : parts.listener.equals(MESSAGE_LISTENER);
        String wildFly = wildFlyAdapters.getOrDefault(key, wildFlyAdapters.getOrDefault(List.of(key.get(0), "*"), parts.annotatedAdapter));
        String annotatedForPayara = parts.properties.getOrDefault("resourceAdapter", "");
        Xml payara = payaraBeans.get(key);
        if (payara == null) {
            return new Bean(key.get(1), listener, wildFly, annotatedForPayara, parts.properties, Map.of(), parts.mapped);
        }
        Map<String, String> added = activationProperties(payara);
        String subscription = payara.text("jms-durable-subscription-name");
        if (!subscription.isEmpty() && !parts.properties.containsKey("subscriptionName")) {
            added.putIfAbsent("subscriptionName", subscription);
        }
        boolean hasJndiName = payara.all("jndi-name").stream().anyMatch(each -> payara.element().equals(each.element().getParentNode()));
        return new Bean(key.get(1), listener, wildFly, or(payara.text("resource-adapter-mid"), annotatedForPayara), parts.properties, added,
                parts.mapped || hasJndiName);
    }

    private static Map<String, String> activationProperties(Xml bean) {
        Map<String, String> properties = new HashMap<>();
        bean.all("activation-config-property")
                .forEach(each -> properties.put(each.text("activation-config-property-name"), each.text("activation-config-property-value")));
        return properties;
    }

    private static Set<String> propertyNames(AnnotationInstance definition) {
        AnnotationValue properties = definition.value("properties");
        return properties == null ? Set.of()
                : Stream.of(properties.asStringArray()).map(each -> each.split("=", 2)[0].strip()).collect(Collectors.toSet());
    }

    private boolean isMessageListener(String type, Set<String> seen) {
        return type.equals(MESSAGE_LISTENER)
                || seen.add(type) && supertypes.getOrDefault(type, List.of()).stream().anyMatch(each -> isMessageListener(each, seen));
    }

    private static String module(String path) {
        Matcher matcher = MODULE.matcher(path);
        return matcher.find() ? matcher.group() : "";
    }

    private static List<AnnotationInstance> nested(AnnotationInstance annotation, String name) {
        AnnotationValue value = annotation.value(name);
        return value == null ? List.of() : List.of(value.asNestedArray());
    }

    private static String value(AnnotationInstance annotation, String name) {
        AnnotationValue value = annotation == null ? null : annotation.value(name);
        return value == null ? "" : value.asString();
    }

    private static String or(String preferred, String other) {
        return preferred.isEmpty() ? other : preferred;
    }
}
