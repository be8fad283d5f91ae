package org.milena.jms.message;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.milena.jms.message.Records.roundTrip;
import static org.milena.jms.message.Records.sent;

import jakarta.jms.JMSException;
import jakarta.jms.MessageFormatException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.ObjectInputFilter;
import java.io.ObjectInputStream;
import java.io.Serializable;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.math.BigDecimal;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.ByteBuffer;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Date;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.GregorianCalendar;
import java.util.HashMap;
import java.util.Hashtable;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.Vector;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntSupplier;
import org.junit.jupiter.api.Test;

/** What a received object may contain. */
class ObjectMessageTest {

    /** A class of the application. */
    record Order(int number) implements Serializable, InvocationHandler {

        @Override
        public Object invoke(Object proxy, Method method, Object[] arguments) {
            return number;
        }
    }

    @Test
    void valuesAndCollectionsOfTheJdkNeedNoConfiguration() throws Exception {
        Map<String, Integer> map = Map.of("a", 1);
        for (Object value : List.of(new BigDecimal("1.5"), ZonedDateTime.parse("2030-01-01T00:00+01:00[Europe/Paris]"), new UUID(1, 2), new Date(1),
                new GregorianCalendar(2030, 1, 1), Locale.UK, new int[][] {{1}}, new String[] {"a"}, map, List.of(1), Arrays.asList(1, null),
                new HashMap<>(map), new TreeMap<>(map), new ConcurrentHashMap<>(map), new Hashtable<>(map), new Vector<>(map.keySet()),
                Collections.unmodifiableMap(new LinkedHashMap<>(map)), EnumSet.of(TimeUnit.DAYS), new EnumMap<>(Map.of(TimeUnit.DAYS, 1)))) {
            assertThat(read(serialized(value), null)).isEqualTo(value);
        }
    }

    @Test
    void anotherClassMustBeAllowedUnlessTheApplicationHasSetIt() throws Exception {
        MilenaObjectMessage message = new MilenaObjectMessage(ObjectFilter.of(null));
        message.setObject(new Order(1));
        assertThat(message.getObject()).isEqualTo(new Order(1));
        assertThat(roundTrip(message).isBodyAssignableTo(Order.class)).isFalse();
        byte[] bytes = serialized(List.of(new Order(1)));
        assertThatThrownBy(() -> read(bytes, "org.mil")).isInstanceOf(MessageFormatException.class)
                .hasMessageContainingAll(Order.class.getName(), "allowedPackages", "milena.jms.allowed.packages");
        for (String allowed : List.of("*", "a.b, org.milena", Order.class.getName())) {
            assertThat(read(bytes, allowed)).isEqualTo(List.of(new Order(1)));
        }
        assertThatThrownBy(() -> ObjectFilter.of("org.milena.*")).isInstanceOf(IllegalArgumentException.class).hasMessageContaining("org.milena.*");
    }

    @Test
    void aProxyMustBeAllowedByName() throws Exception {
        byte[] bytes = serialized(Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {IntSupplier.class}, new Order(5)));
        assertRefused(bytes, "org.milena,java.util.function", "java.lang.reflect.Proxy is not allowed");
        assertThat(((IntSupplier) read(bytes, "org.milena,java.util.function,java.lang.reflect.Proxy")).getAsInt()).isEqualTo(5);
    }

    @Test
    void theContextClassLoaderComesFirst() throws Exception {
        byte[] bytes = serialized(new Order(1));
        ClassLoader before = Thread.currentThread().getContextClassLoader();
        try (URLClassLoader application = new URLClassLoader(new URL[] {Order.class.getProtectionDomain().getCodeSource().getLocation()}, null)) {
            Thread.currentThread().setContextClassLoader(application);
            assertThat(read(bytes, "org.milena").getClass().getClassLoader()).isSameAs(application);
            Thread.currentThread().setContextClassLoader(null);
            assertThat(read(bytes, "org.milena")).isEqualTo(new Order(1));
        } finally {
            Thread.currentThread().setContextClassLoader(before);
        }
    }

    @Test
    void aJvmWideFilterStillRejects() throws Exception {
        ObjectLimits limits = new ObjectLimits(ObjectFilter.of("*"), ObjectInputFilter.Config.createFilter("!java.util.UUID"), 100, () -> 0);
        try (ObjectInputStream in = new ObjectInputStream(new ByteArrayInputStream(serialized(new UUID(1, 2))))) {
            in.setObjectInputFilter(limits);
            assertThatThrownBy(in::readObject).isInstanceOf(IOException.class);
        }
        assertThat(limits.refusal()).contains("jdk.serialFilter", "java.util.UUID");
    }

    @Test
    void depthSizeSharingAndTimeAreLimited() throws Exception {
        Object deep = "leaf";
        List<Object> shared = new ArrayList<>();
        for (int i = 0; i < 210; i++) {
            deep = new Object[] {deep};
            shared = i < 40 ? new ArrayList<>(List.of(shared, shared)) : shared;
        }
        assertRefused(serialized(deep), "*", "200 levels");
        assertRefused(serialized(shared), "*", "collections expand");
        byte[] array = serialized(new long[0]);
        ByteBuffer.wrap(array).putInt(array.length - Integer.BYTES, Integer.MAX_VALUE - 9);
        assertRefused(array, "*", "arrays are too large");
        AtomicLong clock = new AtomicLong();
        byte[] list = serialized(List.of(1, 2, 3));
        assertThatThrownBy(() -> ObjectReader.readReceived(list, ObjectFilter.of(null), () -> clock.addAndGet(TimeUnit.SECONDS.toNanos(20))))
                .isInstanceOf(MessageFormatException.class).hasMessageContaining("30 seconds");
    }

    private static void assertRefused(byte[] bytes, String allowed, String cause) {
        assertThatThrownBy(() -> read(bytes, allowed)).isInstanceOf(MessageFormatException.class).hasMessageContaining(cause);
    }

    private static byte[] serialized(Object value) throws JMSException {
        MilenaObjectMessage message = new MilenaObjectMessage(ObjectFilter.of(null));
        message.setObject((Serializable) value);
        return sent(message).value();
    }

    private static Object read(byte[] bytes, String allowed) throws JMSException {
        return new MilenaObjectMessage(ObjectFilter.of(allowed), bytes).getObject();
    }
}
