package org.milena.web.page;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.el.ELProcessor;
import jakarta.el.PropertyNotFoundException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Records in Expression Language 6, which Jakarta EE 11 servers have. */
class RecordResolverTest {

    /** Gives a record an inherited getter. */
    public interface Labelled {
        default String getLabel() {
            return "inherited";
        }
    }

    /** Has each kind of property. */
    public record Replica(int broker, long lag) implements Labelled {
        public boolean isInSync() {
            return lag == 0;
        }

        public String getHost() {
            return "broker-" + broker;
        }

        public long getLag() {
            return -1;
        }
    }

    private final ELProcessor expressions = new ELProcessor();

    @ParameterizedTest
    @CsvSource({"replica.broker,2", "replica.inSync,false", "replica.host,broker-2", "replica.label,inherited", "replica.lag,7"})
    void componentsAndGettersAreProperties(String expression, String value) {
        expressions.getELManager().addELResolver(new RecordResolver());

        assertThat(evaluate(expression)).isEqualTo(value);
    }

    @Test
    void anUnknownPropertyFails() {
        expressions.getELManager().addELResolver(new RecordResolver());

        assertThatThrownBy(() -> evaluate("replica.rack")).isInstanceOf(PropertyNotFoundException.class);
    }

    /** Shows that the class path has version 6. */
    @Test
    void withoutTheResolverAGetterIsNoProperty() {
        assertThatThrownBy(() -> evaluate("replica.inSync")).isInstanceOf(PropertyNotFoundException.class);
    }

    private String evaluate(String expression) {
        expressions.defineBean("replica", new Replica(2, 7));
        return expressions.getValue(expression, String.class);
    }
}
