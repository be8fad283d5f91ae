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

/** What a bean's activation properties may be, as the servers hand them over. */
class ActivationSpecTest {

    private static BatchActivationSpec spec() {
        BatchActivationSpec spec = new BatchActivationSpec();
        spec.setBootstrapServers("127.0.0.1:9092");
        spec.setGroupId("g");
        spec.setTopics("t");
        return spec;
    }

    /** As WildFly does it: what can't be converted, or set, is left as it is, and nobody is told. */
    private static void set(BatchActivationSpec spec, PropertyDescriptor property, String text) {
        try {
            PropertyEditor editor = PropertyEditorManager.findEditor(property.getPropertyType());
            editor.setAsText(text);
            property.getWriteMethod().invoke(spec, editor.getValue());
        } catch (ReflectiveOperationException | RuntimeException e) {
            // so it goes on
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
    void aNumberThatCanNotBeReadIsRefusedByName(PropertyDescriptor property) throws Exception {
        for (String wrong : new String[] {"abc", "10s", "1.5", "2147483648"}) {
            BatchActivationSpec spec = spec();
            set(spec, property, wrong);
            assertThatThrownBy(spec::validate).isInstanceOf(InvalidPropertyException.class)
                    .hasMessageMatching(property.getName() + " must be a whole number from [01] to 2147483647, not \"" + wrong + "\"");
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
    void anEmptyPropertyIsNone() throws Exception {
        BatchActivationSpec spec = spec();
        List<String> needed = List.of("groupId", "topics", "deadLetterTopic", "bootstrapServers");
        for (PropertyDescriptor property : properties()) {
            if (property.getWriteMethod() != null && !needed.contains(property.getName())) {
                set(spec, property, "");
            }
        }
        spec.validate();
    }

    /** The documented default, by which operators find the connector in the broker's log. */
    @Test
    void theConnectorGoesByItsOwnClientId() {
        assertThat(spec().getClientId()).isEqualTo("milena-connector");
        assertThat(new MilenaManagedConnectionFactory().getClientId()).isEqualTo("milena-connector");
    }
}
