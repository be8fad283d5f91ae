package org.milena.broker.api.application;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.ejb.NoSuchEJBException;
import jakarta.enterprise.inject.Produces;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Proxy;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.stream.Stream;
import javax.naming.NameNotFoundException;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.api.TransactionCoordination;
import org.milena.broker.api.TransactionsUnavailableException;
import org.milena.broker.api.operation.ByBroker;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.ListQuery;
import org.milena.broker.api.operation.NameLimits;
import org.milena.broker.api.operation.OperationException;
import org.milena.broker.api.operation.Page;
import org.milena.broker.api.operation.RecordCursor;
import org.milena.broker.api.operation.RecordOperations.StoredRecord;
import org.milena.broker.api.operation.TopicOperations;
import org.milena.broker.api.security.QuotaType;

/** Calls between two copies of the API, as in two deployments. */
class BeanProxyTest {

    private static final Caller CALLER = new Caller("shop", Caller.Origin.APPLICATION, null);
    private static final URL CLASSES = Caller.class.getProtectionDomain().getCodeSource().getLocation();
    private static final Set<Class<?>> COPIED_OR_SHARED = Set.of(String.class, Integer.class, Long.class, Double.class, Boolean.class, Void.class,
            byte[].class, Instant.class, Duration.class, List.class, Set.class, Collection.class, Map.class, SortedMap.class, Optional.class,
            CompletionStage.class, Predicate.class, RecordCursor.class);

    private final ValueCopier toApplication = new ValueCopier(Caller.class.getClassLoader());

    @Test
    void everyTypeOfAnInjectedInterfaceCanBeCopied() {
        Set<Type> seen = new HashSet<>();
        Stream.of(BrokerBeans.class.getDeclaredMethods()).filter(producer -> producer.isAnnotationPresent(Produces.class))
                .flatMap(producer -> Stream.of(producer.getReturnType().getMethods())).forEach(method -> check(method, seen));
        check(StoredRecord.class, seen);
        assertThat(seen).contains(Caller.Origin.class, TopicOperations.Partition.class);
    }

    private static void check(Method method, Set<Type> seen) {
        check(method.getGenericReturnType(), seen);
        Stream.of(method.getGenericParameterTypes()).forEach(parameter -> check(parameter, seen));
    }

    private static void check(Type type, Set<Type> seen) {
        if (!seen.add(type)) {
            return;
        }
        if (type instanceof ParameterizedType generic) {
            check(generic.getRawType(), seen);
            if (generic.getRawType() == Predicate.class) {
                assertThat(generic.getActualTypeArguments()).as("a function's arguments are not copied").containsExactly(String.class);
            }
            Stream.of(generic.getActualTypeArguments()).forEach(argument -> check(argument, seen));
        } else if (type instanceof Class<?> plain && !plain.isPrimitive() && !COPIED_OR_SHARED.contains(plain)) {
            assertThat(plain).matches(each -> Modifier.isPublic(each.getModifiers()) && each.getName().startsWith("org.milena.broker.api."));
            if (plain.isRecord()) {
                Stream.of(plain.getRecordComponents()).map(RecordComponent::getGenericType).forEach(component -> check(component, seen));
            } else if (!plain.isEnum()) {
                assertThat(plain).isSealed();
                Stream.of(plain.getPermittedSubclasses()).forEach(subclass -> check(subclass, seen));
            }
        }
    }

    @Test
    void valuesSurviveTheRoundTrip() throws Exception {
        try (URLClassLoader broker = new URLClassLoader(new URL[] {CLASSES}, null)) {
            ValueCopier toBroker = new ValueCopier(broker);
            for (Object value : List.of(new Page<>(List.of(CALLER), 1), Optional.of(CALLER), Set.of(QuotaType.REQUEST_PERCENTAGE),
                    Map.of(QuotaType.PRODUCER_BYTE_RATE, 1.5), new ByBroker<>(new TreeMap<>(Map.of(1, CALLER)), List.of()))) {
                Object copied = toBroker.copy(value);
                assertThat(copied).isNotEqualTo(value);
                assertThat(toApplication.copy(copied)).isEqualTo(value);
            }
            assertThat(toApplication.copy(toBroker.copy(NameLimits.NONE))).isSameAs(NameLimits.NONE);
        }
    }

    @Test
    void aCursorReachesTheApplicationWithItsFailures() throws Exception {
        try (URLClassLoader broker = new URLClassLoader(new URL[] {CLASSES}, null)) {
            Throwable failure = (Throwable) broker.loadClass(OperationException.class.getName())
                    .getConstructor(int.class, String.class, boolean.class, String.class).newInstance(56, "KAFKA_STORAGE_ERROR", true, "away");
            List<String> calls = new ArrayList<>();
            Object cursor = Proxy.newProxyInstance(broker, new Class<?>[] {broker.loadClass(RecordCursor.class.getName())}, (self, method, none) -> {
                calls.add(method.getName());
                if (calls.size() == 2) {
                    throw failure;
                }
                return null;
            });
            TopicOperations topics = proxy(broker, (bean, method, arguments) -> CompletableFuture.completedFuture(cursor));

            try (RecordCursor records = topics.exportDisplaced(CALLER, "t", 0, "id").toCompletableFuture().join()) {
                assertThat(records.next()).isNull();
                assertThatThrownBy(records::next).isInstanceOf(OperationException.class).hasMessage("away");
            }
            assertThat(calls).containsExactly("next", "next", "close");
        }
    }

    @Test
    void aMissingBrokerIsReportedAsEachMethodDeclares() {
        BeanProxy.Lookup missing = () -> {
            throw new NameNotFoundException();
        };
        assertThat(failure(BeanProxy.of(TopicOperations.class, missing).delete(CALLER, "t")))
                .extracting(OperationException::error, OperationException::retriable).containsExactly("BROKER_NOT_AVAILABLE", true);
        assertThatThrownBy(BeanProxy.of(TransactionCoordination.class, missing)::waitingBranches)
                .isInstanceOf(TransactionsUnavailableException.class).hasMessageContaining("Deploy milena.ear");
    }

    @Test
    void aBeanThatIsStoppingCountsAsMissing() throws Exception {
        TopicOperations topics = proxy(Caller.class.getClassLoader(), (bean, method, arguments) -> {
            throw new NoSuchEJBException();
        });
        assertThat(failure(topics.delete(CALLER, "t")).error()).isEqualTo("BROKER_NOT_AVAILABLE");
    }

    @Test
    void aLaterBrokerMayAddComponentsButAnEarlierOneIgnoresNone(@TempDir Path directory) throws Exception {
        compile(directory, Map.of(
                "Page", "record Page<T>(java.util.List<T> entries, int total, String added) { }",
                "ListQuery", "record ListQuery() { }",
                "Caller", "record Caller(String name, Origin origin, String address, String added) { public enum Origin { APPLICATION, ADDED }"
                        + " public Caller(String name, Origin origin, String address) { this(name, origin, address, \"default\"); } }"));
        try (URLClassLoader broker = new URLClassLoader(new URL[] {directory.toUri().toURL(), CLASSES}, null)) {
            Object page = broker.loadClass(Page.class.getName()).getConstructors()[0].newInstance(List.of("a"), 1, "x");
            assertThat(toApplication.copy(page)).isEqualTo(new Page<>(List.of("a"), 1));

            Object unknownConstant = broker.loadClass(Caller.Origin.class.getName()).getField("ADDED").get(null);
            List<String> callers = new ArrayList<>();
            TopicOperations topics = proxy(broker, (bean, method, arguments) -> {
                callers.add(arguments[0].toString());
                return CompletableFuture.completedFuture(List.of(unknownConstant));
            });
            assertThat(failure(topics.settings(CALLER, "t")).error()).isEqualTo("UNSUPPORTED_VERSION");
            assertThat(failure(topics.list(CALLER, new ListQuery("t", 0, 1))).error()).isEqualTo("UNSUPPORTED_VERSION");
            assertThat(callers).singleElement().asString().contains("name=shop", "added=default");
        }
    }

    private static TopicOperations proxy(ClassLoader broker, InvocationHandler handler) throws ClassNotFoundException {
        Object bean = Proxy.newProxyInstance(broker, new Class<?>[] {broker.loadClass(TopicOperations.class.getName())}, handler);
        return BeanProxy.of(TopicOperations.class, () -> bean);
    }

    private static void compile(Path directory, Map<String, String> records) throws IOException {
        List<String> arguments = new ArrayList<>(List.of("-proc:none", "-d", directory.toString()));
        for (Map.Entry<String, String> each : records.entrySet()) {
            String source = "package " + Caller.class.getPackageName() + "; public " + each.getValue();
            arguments.add(Files.writeString(directory.resolve(each.getKey() + ".java"), source).toString());
        }
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments.toArray(String[]::new))).isZero();
    }

    private static OperationException failure(CompletionStage<?> stage) {
        return (OperationException) stage.handle((value, failure) -> failure).toCompletableFuture().join();
    }
}
