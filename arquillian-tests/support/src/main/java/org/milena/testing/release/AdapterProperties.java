package org.milena.testing.release;

import java.beans.IntrospectionException;
import java.beans.Introspector;
import java.beans.PropertyDescriptor;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import javax.xml.parsers.DocumentBuilderFactory;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;

/** Describes the classes that a resource adapter's {@code ra.xml} names, and the types and defaults of their properties. */
public final class AdapterProperties {

    private final FrozenList list = new FrozenList();

    private AdapterProperties() {
    }

    public static FrozenList of(Path raXml) throws Exception {
        AdapterProperties properties = new AdapterProperties();
        properties.describe(DocumentBuilderFactory.newDefaultInstance().newDocumentBuilder().parse(raXml.toFile()).getDocumentElement());
        return properties.list;
    }

    private void describe(Element descriptor) throws ReflectiveOperationException, IntrospectionException {
        for (String kind : List.of("resourceadapter", "managedconnectionfactory", "activationspec", "adminobject")) {
            for (Element className : elements(descriptor, kind + "-class")) {
                Class<?> type = Class.forName(className.getTextContent());
                list.offer(kind + " " + type.getName());
                describeBean(type);
                describeDeclaration(type.getSimpleName(), (Element) className.getParentNode());
            }
        }
    }

    private void describeBean(Class<?> type) throws ReflectiveOperationException, IntrospectionException {
        Object bean = type.getConstructor().newInstance();
        list.offer(type.getSimpleName());
        for (PropertyDescriptor property : Introspector.getBeanInfo(type).getPropertyDescriptors()) {
            if (property.getWriteMethod() != null && property.getPropertyType().getPackageName().equals("java.lang")) {
                String name = type.getSimpleName() + " " + property.getName();
                list.offer(name + ": " + property.getPropertyType().getSimpleName());
                Object value = property.getReadMethod() == null ? null : property.getReadMethod().invoke(bean);
                if (value != null) {
                    list.offer(name + " defaults to \"" + value + "\"");
                }
            }
        }
    }

    private void describeDeclaration(String bean, Element declaration) {
        for (Element name : elements(declaration, "config-property-name")) {
            Element property = (Element) name.getParentNode();
            if (property.getParentNode() != declaration) {
                continue;
            }
            if (property.getTagName().equals("required-config-property")) {
                list.require(bean, name.getTextContent());
            } else {
                String declared = bean + " " + name.getTextContent() + " is in ra.xml";
                list.offer(declared);
                elements(property, "config-property-value").forEach(value -> list.offer(declared + " with \"" + value.getTextContent() + "\""));
            }
        }
    }

    private static List<Element> elements(Element parent, String tag) {
        NodeList nodes = parent.getElementsByTagName(tag);
        return IntStream.range(0, nodes.getLength()).mapToObj(i -> (Element) nodes.item(i)).toList();
    }
}
