package org.milena.connector.ra;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.resource.spi.InvalidPropertyException;
import java.beans.IntrospectionException;
import java.beans.Introspector;
import java.beans.PropertyDescriptor;
import java.beans.PropertyEditor;
import java.beans.PropertyEditorManager;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests the validation of a message-driven bean's activation properties, set in the way that application servers set them. */
class ActivationSpecTest {

    private static BatchActivationSpec spec() {
        BatchActivationSpec spec = new BatchActivationSpec();
        spec.setBootstrapServers("127.0.0.1:9092");
        spec.setGroupId("g");
        spec.setTopics("t");
        return spec;
    }

    /** Sets a property as WildFly does: a value that cannot be converted or set is silently ignored. */
    private static void set(BatchActivationSpec spec, PropertyDescriptor property, String text) {
        try {
            PropertyEditor editor = PropertyEditorManager.findEditor(property.getPropertyType());
            editor.setAsText(text);
            property.getWriteMethod().invoke(spec, editor.getValue());
        } catch (ReflectiveOperationException | RuntimeException e) {
            // WildFly ignores the failure too.
        }
    }

    private static PropertyDescriptor[] properties() throws IntrospectionException {
        return Introspector.getBeanInfo(BatchActivationSpec.class).getPropertyDescriptors();
    }

    private static Stream<PropertyDescriptor> numbers() throws Exception {
        BatchActivationSpec spec = spec();
        List<PropertyDescriptor> numbers = Arrays.stream(properties()).filter(property -> {
            try {
                return String.valueOf(property.getReadMethod().invoke(spec)).matches("\\d+");
            } catch (ReflectiveOperationException e) {
                throw new AssertionError(e);
            }
        }).toList();
        assertThat(numbers).hasSize(16);
        return numbers.stream();
    }

    @ParameterizedTest
    @MethodSource("numbers")
    void anInvalidNumberIsRejectedWithThePropertyName(PropertyDescriptor property) throws Exception {
        for (String invalid : new String[] {"abc", "10s", "1.5", "2147483648"}) {
            BatchActivationSpec spec = spec();
            set(spec, property, invalid);
            assertThatThrownBy(spec::validate).isInstanceOf(InvalidPropertyException.class)
                    .hasMessageMatching(property.getName() + " must be a whole number from [01] to 2147483647, not \"" + invalid + "\"");
        }
        BatchActivationSpec spec = spec();
        set(spec, property, "-1");
        assertThatThrownBy(spec::validate).isInstanceOf(InvalidPropertyException.class)
                .hasMessageMatching(property.getName() + " must be at least [01], not -1");
        set(spec, property, " 2 ");
        set(spec, property, "");
        spec.validate();
        assertThat(property.getReadMethod().invoke(spec)).hasToString("2");
    }

    @Test
    void anEmptyOptionalPropertyIsValid() throws Exception {
        BatchActivationSpec spec = spec();
        List<String> required = List.of("groupId", "topics", "deadLetterTopic", "bootstrapServers");
        for (PropertyDescriptor property : properties()) {
            if (property.getWriteMethod() != null && !required.contains(property.getName())) {
                set(spec, property, "");
            }
        }
        spec.validate();
    }

    /** The default is documented, and operators use it to find the connector in the broker's log. */
    @Test
    void theDefaultClientIdNamesTheConnector() {
        assertThat(spec().getClientId()).isEqualTo("milena-connector");
        assertThat(new MilenaManagedConnectionFactory().getClientId()).isEqualTo("milena-connector");
    }
}
