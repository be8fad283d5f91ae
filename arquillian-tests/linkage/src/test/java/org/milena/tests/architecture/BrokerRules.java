package org.milena.tests.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.lang.conditions.ArchConditions.be;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.milena.tests.architecture.Rule.forbid;
import static org.milena.tests.architecture.Rule.forbidCalls;
import static org.milena.tests.architecture.Rule.in;
import static org.milena.tests.architecture.Rule.isA;
import static org.milena.tests.architecture.Rule.named;
import static org.milena.tests.architecture.Rule.ofMilenaOnly;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaCall;
import com.tngtech.archunit.core.domain.JavaClass;
import jakarta.ejb.ConcurrencyManagement;
import jakarta.ejb.ConcurrencyManagementType;
import jakarta.ejb.Singleton;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Predicate;

/** The rules for the broker's core and for its enterprise beans. */
final class BrokerRules {

    private static final DescribedPredicate<JavaClass> BEANS = in("~broker.ejb..");
    private static final DescribedPredicate<JavaClass> CORE = in("~broker.. ~protocol.. ~csv ~common..").and(not(BEANS));
    /** The simulation runs these packages, so time, threads and the network must be injected. */
    private static final DescribedPredicate<JavaClass> SIMULATED =
            in("~broker.log.. ~broker.replication.. ~broker.group.. ~broker.transaction.. ~broker.coordinator.. ~broker.cache ~broker.share "
                    + "~broker.remote");
    /** These belong to the wire format, although kafka-clients keeps them with its clients. */
    private static final DescribedPredicate<JavaClass> ALSO_PROTOCOL =
            named("org.apache.kafka.clients.consumer.internals.ConsumerProtocol org.apache.kafka.clients.admin.AlterConfigOp$OpType");

    private static final Map<String, Set<String>> CLOCKS = Map.of(
            "java.lang.System", Set.of("currentTimeMillis", "nanoTime"),
            "java.time.Instant", Set.of("now"),
            "java.time.Clock", Set.of("systemUTC", "systemDefaultZone"),
            "java.time.LocalDateTime", Set.of("now"));
    private static final Map<String, Set<String>> THREADS = Map.of(
            "java.lang.Thread", Set.of("sleep", "start", "startVirtualThread", "ofVirtual", "ofPlatform"),
            "java.util.concurrent.ForkJoinPool", Set.of("commonPool"));

    private BrokerRules() {
    }

    static List<Rule> core() {
        return List.of(
                ofMilenaOnly("~broker.api.. ~csv", "", "~broker.api.A > ~broker.log.B"),
                forbid(CORE, in("org.milena..").and(not(CORE.or(in("~schema.wire")))), "~broker.metadata.A > ~persistence.B"),
                forbid(in("~broker.*..").and(not(BEANS)), in("~broker"), "~broker.log.A > ~broker.Broker"),
                forbid(CORE.and(not(in("~broker.cache.store.."))), in("org.infinispan.. org.jgroups.."), "~broker.cache.A > org.jgroups.B"),
                forbid(CORE.and(not(in("~broker.api.."))), in("jakarta.. org.jboss.. org.wildfly.. fish.payara.."), "~broker.A > jakarta.ejb.B"),
                forbid(CORE, in("kafka.. org.apache.kafka..").and(not(in("org.apache.kafka.common..").or(ALSO_PROTOCOL))),
                        "~broker.A > org.apache.kafka.clients.admin.Admin"));
    }

    static List<Rule> simulation() {
        return List.of(
                forbid(SIMULATED, in("jakarta.. io.netty.. ~broker.network.. ~broker.handler.. ~common.http.."), "~broker.log.A > io.netty.B"),
                forbid(SIMULATED, named("java.util.concurrent.Executors java.util.concurrent.ThreadPoolExecutor java.util.Timer "
                        + "java.util.concurrent.ScheduledThreadPoolExecutor"), "~broker.group.A > java.util.Timer"),
                forbid(SIMULATED, describe("extend Thread", type -> isThread(type) && !type.isEquivalentTo(Thread.class)),
                        "~broker.log.A > org.apache.kafka.common.utils.KafkaThread"),
                forbidCalls(SIMULATED, "it creates a thread", BrokerRules::createsThread, "~broker.log.A > java.lang.Thread <init> ()V"),
                forbidCalls(SIMULATED, "it starts or delays a thread", oneOf(THREADS), "~broker.share.A > java.lang.Thread sleep (J)V"),
                forbidCalls(SIMULATED, "it runs on the common pool", BrokerRules::usesCommonPool,
                        "~broker.log.A > java.util.concurrent.CompletableFuture runAsync (Ljava.lang.Runnable;)V"),
                forbidCalls(SIMULATED, "it reads a clock", oneOf(CLOCKS), "~broker.replication.A > java.lang.System nanoTime ()J"));
    }

    static List<Rule> beans() {
        return List.of(
                everySingleton("@ConcurrencyManagement(BEAN), so that they admit one caller at a time", bean -> bean
                        .tryGetAnnotationOfType(ConcurrencyManagement.class).filter(a -> a.value() == ConcurrencyManagementType.BEAN).isPresent()),
                everySingleton("@TransactionAttribute(NOT_SUPPORTED), so that they join the caller's transaction", bean -> bean
                        .tryGetAnnotationOfType(TransactionAttribute.class).filter(a -> a.value() == TransactionAttributeType.NOT_SUPPORTED)
                        .isPresent()),
                forbid(BEANS, named("java.util.concurrent.Executors"), "~broker.ejb.A > java.util.concurrent.Executors"),
                forbidCalls(BEANS, "it creates a thread", BrokerRules::createsThread, "~broker.ejb.A > java.lang.Thread <init> ()V"));
    }

    private static Rule everySingleton(String annotation, Predicate<JavaClass> isAnnotated) {
        return new Rule(noClasses().that(BEANS).and().areAnnotatedWith(Singleton.class)
                .should(be(describe("without " + annotation, isAnnotated.negate()))), "~broker.ejb.A @ jakarta.ejb.Singleton");
    }

    /** The supertypes of a library's classes are unknown, so its threads are recognized by name. */
    private static boolean isThread(JavaClass type) {
        return isA(type, Thread.class) || type.getClassHierarchy().stream().anyMatch(each -> !each.isFullyImported()
                && each.getName().endsWith("Thread"));
    }

    private static boolean createsThread(JavaCall<?> call) {
        return call.getName().equals("<init>") && isThread(call.getTargetOwner());
    }

    private static boolean usesCommonPool(JavaCall<?> call) {
        return call.getTargetOwner().getName().equals("java.util.concurrent.CompletableFuture") && call.getName().endsWith("Async")
                && call.getTarget().getRawParameterTypes().stream().noneMatch(type -> type.isEquivalentTo(Executor.class));
    }

    private static Predicate<JavaCall<?>> oneOf(Map<String, Set<String>> methods) {
        return call -> methods.getOrDefault(call.getTargetOwner().getName(), Set.of()).contains(call.getName());
    }
}
