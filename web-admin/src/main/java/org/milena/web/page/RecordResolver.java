package org.milena.web.page;

import jakarta.el.ELContext;
import jakarta.el.ELException;
import jakarta.el.ELResolver;
import jakarta.el.PropertyNotWritableException;
import java.beans.Introspector;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Lets EL expressions read the components and getters of a Java record as properties, the same way on every server: {@code #{topic.name}} calls the
 * first that exists of {@code name()}, {@code isName()} and {@code getName()}. Without this resolver, EL finds only a record's getters in Jakarta EE
 * 10, and only its components in Jakarta EE 11.
 */
public class RecordResolver extends ELResolver {

    private static final Pattern GETTER = Pattern.compile("(is|get)(\\p{Lu}.*)");

    private static final ClassValue<Map<String, Method>> PROPERTIES = new ClassValue<>() {
        @Override
        protected Map<String, Method> computeValue(Class<?> type) {
            Map<String, Method> properties = new HashMap<>();
            for (Method method : type.getMethods()) {
                Matcher getter = GETTER.matcher(method.getName());
                if (getter.matches() && method.getParameterCount() == 0 && !Modifier.isStatic(method.getModifiers())) {
                    properties.merge(Introspector.decapitalize(getter.group(2)), method,
                            (existing, added) -> getter.group(1).equals("is") ? added : existing);
                }
            }
            for (RecordComponent component : type.getRecordComponents()) {
                properties.put(component.getName(), component.getAccessor());
            }
            return properties;
        }
    };

    @Override
    public Object getValue(ELContext context, Object base, Object property) {
        Method accessor = base instanceof Record && property != null ? PROPERTIES.get(base.getClass()).get(property.toString()) : null;
        if (accessor == null) {
            return null;
        }
        context.setPropertyResolved(base, property);
        try {
            return accessor.invoke(base);
        } catch (InvocationTargetException e) {
            throw new ELException("Cannot read property " + property + " of " + base.getClass(), e.getCause());
        } catch (IllegalAccessException e) {
            throw new ELException("Cannot read property " + property + " of " + base.getClass() + ": the record is not public", e);
        }
    }

    @Override
    public Class<?> getType(ELContext context, Object base, Object property) {
        return null;
    }

    @Override
    public void setValue(ELContext context, Object base, Object property, Object value) {
        if (base instanceof Record) {
            throw new PropertyNotWritableException("Record components are read-only");
        }
    }

    @Override
    public boolean isReadOnly(ELContext context, Object base, Object property) {
        return base instanceof Record;
    }

    @Override
    public Class<?> getCommonPropertyType(ELContext context, Object base) {
        return Object.class;
    }
}
