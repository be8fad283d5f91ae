package org.milena.connector.architecture;

import java.beans.IntrospectionException;
import java.beans.Introspector;
import java.beans.PropertyDescriptor;
import java.io.File;
import java.util.List;
import java.util.stream.IntStream;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Test;
import org.milena.broker.testing.FrozenList;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;

/** The adapter, factory, activation and topic properties that an application could set with a release keep their types and defaults. */
class ReleasedPropertiesTest {

    private final FrozenList today = new FrozenList();

    @Test
    void thePropertiesAreCompatible() throws Exception {
        Element descriptor = DocumentBuilderFactory.newDefaultInstance().newDocumentBuilder()
                .parse(new File("../rar/src/main/rar/META-INF/ra.xml")).getDocumentElement();
        for (String kind : List.of("resourceadapter", "managedconnectionfactory", "activationspec", "adminobject")) {
            for (Element className : elements(descriptor, kind + "-class")) {
                Class<?> type = Class.forName(className.getTextContent());
                today.offer(kind + " " + type.getName());
                describeBean(type);
                describeDeclaration(type.getSimpleName(), (Element) className.getParentNode());
            }
        }

        today.assertCompatibleWith("properties", "0.3");
    }

    private void describeBean(Class<?> type) throws ReflectiveOperationException, IntrospectionException {
        Object bean = type.getConstructor().newInstance();
        today.offer(type.getSimpleName());
        for (PropertyDescriptor property : Introspector.getBeanInfo(type).getPropertyDescriptors()) {
            if (property.getWriteMethod() != null && property.getPropertyType().getPackageName().equals("java.lang")) {
                String name = type.getSimpleName() + " " + property.getName();
                today.offer(name + ": " + property.getPropertyType().getSimpleName());
                Object value = property.getReadMethod() == null ? null : property.getReadMethod().invoke(bean);
                if (value != null) {
                    today.offer(name + " defaults to \"" + value + "\"");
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
                today.require(bean, name.getTextContent());
            } else {
                String declared = bean + " " + name.getTextContent() + " is in ra.xml";
                today.offer(declared);
                elements(property, "config-property-value").forEach(value -> today.offer(declared + " with \"" + value.getTextContent() + "\""));
            }
        }
    }

    private static List<Element> elements(Element parent, String tag) {
        NodeList nodes = parent.getElementsByTagName(tag);
        return IntStream.range(0, nodes.getLength()).mapToObj(i -> (Element) nodes.item(i)).toList();
    }
}
