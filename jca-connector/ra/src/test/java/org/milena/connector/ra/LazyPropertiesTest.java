package org.milena.connector.ra;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.json.bind.annotation.JsonbTransient;
import jakarta.json.bind.annotation.JsonbVisibility;
import jakarta.json.bind.config.PropertyVisibilityStrategy;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.milena.connector.json.CheckedJson;

/** Entities that JSON-B reads by their fields, with imitations of what the providers generate. StoreIT has the real providers. */
class LazyPropertiesTest {

    /** Shows all fields but one. */
    public static class Fields implements PropertyVisibilityStrategy {
        @Override
        public boolean isVisible(Field field) {
            return !field.getName().equals("hidden");
        }

        @Override
        public boolean isVisible(Method method) {
            return false;
        }
    }

    /** An entity. */
    @JsonbVisibility(Fields.class)
    public static class Customer {
        String name;
        Customer hidden;
        @JsonbTransient
        Customer ignored;
        List<Customer> friends;
    }

    /** Its own fields stay empty. */
    public static class Customer$HibernateProxy extends Customer {
    }

    /** An entity as EclipseLink weaves it. */
    @JsonbVisibility(Fields.class)
    public static class Woven {
        private String note;

        public String _persistence_get_note() {
            note = "loaded";
            return note;
        }
    }

    private static String json(Object data) {
        try (CheckedJson json = new CheckedJson()) {
            return json.toJson(data, data.getClass());
        }
    }

    @Test
    void aLazyFieldIsLoaded() {
        assertThat(json(List.of(new Woven()))).isEqualTo("[{\"note\":\"loaded\"}]");
    }

    @Test
    void aProxyIsRefusedOnlyWhereItWouldBeWritten() {
        Customer customer = new Customer();
        customer.name = "Ada";
        customer.hidden = new Customer$HibernateProxy();
        customer.ignored = new Customer$HibernateProxy();
        assertThat(json(customer)).isEqualTo("{\"name\":\"Ada\"}");

        customer.friends = List.of(new Customer$HibernateProxy());
        assertThatThrownBy(() -> json(customer)).hasMessageContaining("The lazy property friends of " + Customer.class.getName() + " has a proxy");
        assertThatThrownBy(() -> json(customer.friends)).hasMessageContaining("Hibernate.unproxy");
    }
}
