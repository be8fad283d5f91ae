package org.milena.broker.housekeeping;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class CompactionPermitsTest {

    @Test
    void permitsCanBeResizedWhileSomeAreHeld() {
        CompactionPermits permits = new CompactionPermits();
        assertThat(permits.tryAcquire()).isFalse();
        permits.resize(3);
        assertThat(permits.tryAcquire(3)).isTrue();
        permits.resize(1);
        permits.release(2);
        assertThat(permits.tryAcquire()).as("the only permit is still held").isFalse();
        permits.release();
        assertThat(permits.tryAcquire()).isTrue();
        permits.resize(2);
        permits.resize(2);
        assertThat(permits.tryAcquire(2)).isFalse();
        assertThat(permits.tryAcquire()).isTrue();
    }
}
