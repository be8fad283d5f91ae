package org.milena.cdi.runtime;

import jakarta.enterprise.inject.spi.InjectionPoint;
import java.lang.reflect.Member;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.Map;
import org.milena.cdi.Sender;
import org.milena.cdi.Topic;

/**
 * What an injection point of a sender asks for.
 *
 * @param id       equal for injection points of one module that can share a sender
 * @param owner    the class of the bean, whose module has the sender's config
 * @param location the field or method, for messages
 */
record SenderDefinition(String id, Class<?> owner, String name, Type valueType, Map<String, String> properties, boolean transactional,
                        String location) {

    /** Identifies a sender within its application. */
    record Key(ClassLoader module, String id) {
    }

    ClassLoader module() {
        return owner.getClassLoader();
    }

    Key key() {
        return new Key(module(), id);
    }

    /** Returns null if the injection point has no {@link Topic}. */
    static SenderDefinition of(InjectionPoint point) {
        Topic topic = point.getQualifiers().stream().filter(Topic.class::isInstance).map(Topic.class::cast).findAny().orElse(null);
        if (topic == null) {
            return null;
        }
        String name = topic.name().isEmpty() ? topic.value() : topic.name();
        Type valueType = point.getType() instanceof ParameterizedType generic ? generic.getActualTypeArguments()[0] : Object.class;
        Map<String, String> properties = Attributes.of(topic);
        return new SenderDefinition(name + " " + valueType.getTypeName() + " " + properties, owner(point), name, valueType, properties,
                topic.transactional(), locate(point));
    }

    /** A servlet has no bean, and a programmatic lookup may have no member either. */
    private static Class<?> owner(InjectionPoint point) {
        if (point.getBean() != null) {
            return point.getBean().getBeanClass();
        }
        return point.getMember() != null ? point.getMember().getDeclaringClass() : Sender.class;
    }

    static String locate(InjectionPoint point) {
        Member member = point.getMember();
        return member == null ? point.getType().getTypeName() : member.getDeclaringClass().getName() + "." + member.getName();
    }
}
