package org.milena.tests.zones;

/** An acknowledged write. The times are of the wall clock, which the test and the servers share. */
record Write(String id, long beganMs, long acknowledgedMs) {
}
