package com.acme;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.io.IOException;
import java.io.InputStream;
import java.util.Properties;
import org.junit.jupiter.api.Test;

/** The examples really run beside the chosen kafka-clients, and see none of the broker's libraries. */
class ClientVersionTest {

    @Test
    void theClassPathIsTheProjects() throws IOException {
        Properties build = new Properties();
        try (InputStream in = getClass().getResourceAsStream("/kafka/kafka-version.properties")) {
            build.load(in);
        }
        assertEquals(System.getProperty("expected.kafka"), build.getProperty("version"));
        assertNull(getClass().getResource("/io/netty/buffer/ByteBuf.class"));
        assertNull(getClass().getResource("/org/milena/broker/Broker.class"));
    }
}
