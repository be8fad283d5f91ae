package org.milena.broker.api.application;

import java.lang.reflect.InvocationTargetException;
import java.util.Arrays;
import java.util.Optional;
import org.milena.broker.api.operation.RecordCursor;
import org.milena.broker.api.operation.RecordOperations.StoredRecord;

/** The application's view of a cursor that implements the broker's copy of {@link RecordCursor}. */
record CopyingCursor(Object cursor, Class<?> brokerType, ValueCopier toApplication) implements RecordCursor {

    /** Empty unless the value is such a cursor. */
    static Optional<RecordCursor> of(Object value, ValueCopier toApplication) {
        return Arrays.stream(value == null ? new Class<?>[0] : value.getClass().getInterfaces())
                .filter(type -> type.getName().equals(RecordCursor.class.getName())).findAny()
                .map(type -> new CopyingCursor(value, type, toApplication));
    }

    @Override
    public StoredRecord next() {
        return (StoredRecord) call("next");
    }

    @Override
    public void close() {
        call("close");
    }

    private Object call(String method) {
        try {
            try {
                return toApplication.copy(brokerType.getMethod(method).invoke(cursor));
            } catch (InvocationTargetException e) {
                Throwable failure = toApplication.copyFailure(e.getCause());
                throw failure instanceof RuntimeException unchecked ? unchecked : new IllegalStateException(failure);
            }
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("The application and the broker have different versions of RecordCursor", e);
        }
    }
}
