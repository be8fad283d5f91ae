package org.milena.broker.log.validate;

import java.util.concurrent.atomic.AtomicReferenceArray;

/**
 * A bounded pool of validators for code that has no thread of its own to keep one. Validators beyond the bound are
 * left to the garbage collector. Thread-safe without a lock; borrowing allocates nothing once the pool is warm.
 */
public final class RecordValidators {
    private final AtomicReferenceArray<RecordValidator> idle;

    /** @param kept how many idle validators keep their scratch memory; the number of appending threads is enough */
    public RecordValidators(int kept) {
        idle = new AtomicReferenceArray<>(kept);
    }

    /** Yours until {@link #giveBack}, and so are its results. */
    public RecordValidator borrow() {
        for (int slot = 0; slot < idle.length(); slot++) {
            RecordValidator validator = idle.get(slot);
            if (validator != null && idle.compareAndSet(slot, validator, null)) {
                return validator;
            }
        }
        return new RecordValidator();
    }

    /** Never twice for one borrow; results of the validator are void from now on. */
    public void giveBack(RecordValidator validator) {
        for (int slot = 0; slot < idle.length(); slot++) {
            if (idle.compareAndSet(slot, null, validator)) {
                return;
            }
        }
    }
}
