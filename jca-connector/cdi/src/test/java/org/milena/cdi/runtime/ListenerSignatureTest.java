package org.milena.cdi.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.milena.cdi.ReceivedRecord;

/** The forms of a listener's parameter. */
class ListenerSignatureTest {

    private interface Forms<T> {
        void value(UUID value);

        void primitive(long value);

        void values(List<UUID> values);

        void record(ReceivedRecord<String, List<UUID>> record);

        void records(List<ReceivedRecord<?, ? extends UUID>> records);

        CompletionStage<Void> later(String value);

        void two(String key, String value);

        @SuppressWarnings("rawtypes")
        void raw(ReceivedRecord record);

        void variable(List<T> values);

        void collection(Collection<String> values);

        void foreign(jakarta.jms.Message message);
    }

    private static ListenerSignature of(String name) {
        return ListenerSignature.of(method(name), Set.of());
    }

    private static Method method(String name) {
        return Arrays.stream(Forms.class.getMethods()).filter(each -> each.getName().equals(name)).findAny().orElseThrow();
    }

    private interface Bound extends Forms<UUID> {
    }

    @Test
    void theBeanBindsTheVariableOfAnInheritedMethod() {
        assertThat(ListenerSignature.of(method("variable"), Set.of(Bound.class.getGenericInterfaces())).valueType()).isEqualTo(UUID.class);
    }

    @ParameterizedTest
    @CsvSource({"value, false, false, byte[], java.util.UUID", "primitive, false, false, byte[], java.lang.Long",
            "values, true, false, byte[], java.util.UUID", "record, false, true, java.lang.String, java.util.List<java.util.UUID>",
            "records, true, true, byte[], java.util.UUID"})
    void typesComeFromTheParameter(String method, boolean batch, boolean wholeRecords, String key, String value) {
        assertThat(of(method)).extracting(ListenerSignature::batch, ListenerSignature::wholeRecords, each -> each.keyType().getTypeName(),
                each -> each.valueType().getTypeName()).containsExactly(batch, wholeRecords, key, value);
    }

    @ParameterizedTest
    @CsvSource({"later, must return void", "two, must have one parameter", "raw, has no type arguments", "variable, is not known at run time",
            "collection, cannot take a Collection", "foreign, cannot take a Message"})
    void otherFormsAreRefused(String method, String message) {
        assertThatThrownBy(() -> of(method)).isInstanceOf(IllegalArgumentException.class).hasMessageContaining(message);
    }
}
