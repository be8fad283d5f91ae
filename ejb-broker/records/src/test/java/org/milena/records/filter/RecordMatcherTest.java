package org.milena.records.filter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.milena.records.Records.bytes;
import static org.milena.records.Records.header;
import static org.milena.records.Records.record;

import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.milena.broker.api.operation.RecordOperations.Header;
import org.milena.broker.api.operation.RecordOperations.StoredRecord;
import org.milena.records.content.ContentReader;

class RecordMatcherTest {

    private static final LongSupplier STOPPED_CLOCK = () -> 0;
    private static final StoredRecord ORDER = record(17, Instant.parse("2026-12-24T06:00:00Z"), "order-42", """
            {"id":42,"amount":12.5,"customer":{"name":"Kim","email":null},"tags":["new","gift"]}""", header("trace", "abc-1"), header("retry", "3"));

    private final ContentReader reader = new ContentReader(null);

    @Test
    void findsTextInEachPart() throws ExpressionException {
        assertThat(matches(new Filter("ORDER-4", "", "", "", ""))).isTrue();
        assertThat(matches(new Filter("kim", "", "", "", ""))).isFalse();
        assertThat(matches(new Filter("", "\"name\":\"kim\"", "", "", ""))).isTrue();
        assertThat(matches(new Filter("", "order-42", "", "", ""))).isFalse();
        assertThat(matches(new Filter("", "", "BC-1", "", ""))).isTrue();
        assertThat(matches(new Filter("", "", "trac", "", ""))).isTrue();
        assertThat(matches(new Filter("", "", "trace=abc", "", ""))).isTrue();
        assertThat(matches(new Filter("", "", "trace = ", "", ""))).isTrue();
        assertThat(matches(new Filter("", "", "retry=abc", "", ""))).isFalse();
        assertThat(matches(new Filter("", "", "none=", "", ""))).isFalse();
        for (String anywhere : new String[] {"order-42", "gift", "abc-1", "retry"}) {
            assertThat(matches(new Filter("", "", "", anywhere, ""))).as(anywhere).isTrue();
        }
        assertThat(matches(new Filter("", "", "", "nowhere", ""))).isFalse();
        assertThat(matches(Filter.NONE)).isTrue();
    }

    @Test
    void findsLettersBeyondAscii() throws ExpressionException {
        StoredRecord korean = record(1, "서울", null);
        assertThat(new RecordMatcher(new Filter("울", "", "", "", ""), reader, () -> false).matches(0, korean)).isTrue();
        assertThat(new RecordMatcher(new Filter("", "울", "", "", ""), reader, () -> false).matches(0, korean)).as("a tombstone").isFalse();
    }

    @Test
    void aBinaryHeaderDoesNotCountAsADecodingFailure() throws ExpressionException {
        RecordMatcher matcher = new RecordMatcher(new Filter("", "", "", "Jürgen", ""), reader, () -> false);
        assertThat(matcher.matches(0, record(1, Instant.EPOCH, "k", "{}", new Header("binary", new byte[] {-1, 0, 1})))).isFalse();
        assertThat(matcher.skipped()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {
        "value.id == 42 && value.amount > 12",
        "value.customer.name.startsWith('K') && value.customer.email == null",
        "'gift' in value.tags",
        "value.tags.exists(t, t.matches('^g.*t$'))",
        "!has(value.missing)",
        "key == 'order-42'",
        "headers.retry == '3' && int(headers['retry']) > 2",
        "offset == 17 && partition == 2",
        "timestamp >= timestamp('2026-12-24T00:00:00Z') && timestamp.getHours() == 6",
        "timestamp + duration('1h30m') > timestamp + duration('1h')",
        "size(value.tags) == 2",
    })
    void expressionsSeeTheRecord(String expression) throws ExpressionException {
        RecordMatcher matcher = matcher(expression);
        assertThat(matcher.matches(2, ORDER)).as("%s: %s", expression, matcher.skipped()).isTrue();
    }

    @Test
    void aRecordWithoutTheFieldDoesNotMatchAndIsCounted() throws ExpressionException {
        RecordMatcher matcher = matcher("value.customer.name == 'Kim'");

        assertThat(matcher.matches(0, record(5, "k", "{}"))).isFalse();
        assertThat(matcher.matches(0, record(6, "k", "text"))).isFalse();
        assertThat(matcher.matches(0, record(7, "k", null))).isFalse();
        assertThat(matcher.matches(0, ORDER)).isTrue();
        assertThat(matcher.skipped().get(0).count()).isEqualTo(3);
        assertThat(firstFailure(matcher)).startsWith("partition 0, offset 5: ").contains("'customer'");
    }

    @Test
    void anInvalidExpressionIsRejectedWithPositionAndReason() {
        assertThatThrownBy(() -> matcher("value.id == 1 &&\n valu.id == 2")).isInstanceOfSatisfying(ExpressionException.class, e -> {
            assertThat(e.line()).isEqualTo(2);
            assertThat(e.column()).isEqualTo(2);
            assertThat(e).hasMessageContaining("undeclared reference to 'valu'");
        });
        assertThatThrownBy(() -> matcher("value.id ==")).isInstanceOfSatisfying(ExpressionException.class, e -> assertThat(e.column()).isEqualTo(12));
        assertThatThrownBy(() -> matcher("offset + 1")).hasMessage("The result must be true or false, but has type int");
        assertThatThrownBy(() -> matcher("x".repeat(5000))).isInstanceOf(ExpressionException.class).hasMessageContaining("4000");
    }

    /** Without limits, each of these expressions would take gigabytes of memory or hours of CPU time. */
    @ParameterizedTest
    @ValueSource(strings = {
        "[value + value].exists(a, [a + a].exists(b, [b + b].exists(c, size(c) > 0)))",
        "value.l.all(a, value.l.all(b, value.l.all(c, value.l.all(d, a + b + c + d > 0))))",
        "value.l.exists(a, [bytes(value.t)].exists(b, size(b) < 0))",
    })
    void anExpressionCannotExhaustMemoryOrCpu(String expression) throws ExpressionException {
        String list = "{\"t\":\"x\",\"l\":[" + "1,".repeat(999) + "1]}";
        RecordMatcher matcher;
        try {
            matcher = matcher(expression);
        } catch (ExpressionException e) {
            assertThat(e).hasMessageContaining("no matching overload");
            return;
        }
        assertThat(matcher.matches(0, record(1, "k", list))).isFalse();
        assertThat(firstFailure(matcher)).containsAnyOf("Iteration budget exceeded", "No matching overload");
    }

    @Test
    void anOversizedLiteralPatternIsRejectedWithItsPosition() {
        assertThatThrownBy(() -> matcher("offset > 0 &&\n key.matches('((ä{1000}){1000}){1000}')"))
                .isInstanceOfSatisfying(ExpressionException.class, e -> assertThat(List.of(e.line(), e.column())).containsExactly(2, 14))
                .hasMessageStartingWith("The regular expression is not valid: it is too large");
        assertThatThrownBy(() -> matcher("value.l.exists(t, matches(t, '('))")).hasMessageEndingWith("missing closing )");
        assertThatThrownBy(() -> matcher("key.matches('(ä{1000}){30}') || key.matches('(ö{1000}){30}')")).hasMessageContaining("too large together");
    }

    @ParameterizedTest
    @ValueSource(strings = {"key.matches(value.p)", "matches(key, value.p)", "[value.p].exists(p, key.matches(p))"})
    void aComputedPatternIsCheckedBeforeItIsCompiled(String expression) throws ExpressionException {
        RecordMatcher matcher = matcher(expression);
        assertThat(matcher.matches(0, record(1, "서울 Köln", "{\"p\":\"K.{1,900}n$\"}"))).isTrue();
        assertThat(matcher.matches(0, record(2, "서울 Köln", "{\"p\":\"^K\"}"))).isFalse();
        assertThat(matcher.matches(0, record(3, "서울 Köln", "{\"p\":\"((ä{1000}){1000}){1000}\"}"))).isFalse();
        assertThat(firstFailure(matcher)).startsWith("partition 0, offset 3: The regular expression is not valid: it is too large");
    }

    @Test
    void aCancelledSearchAbortsARegexMatchInProgress() throws ExpressionException {
        AtomicInteger checkpoints = new AtomicInteger();
        RecordMatcher matcher = new RecordMatcher(new Filter("", "", "", "", "key.matches('[äö]+ü')"), reader,
                () -> checkpoints.incrementAndGet() > 20, STOPPED_CLOCK);
        assertThat(matcher.matches(0, record(1, "äü", null))).isTrue();
        assertThat(matcher.matches(0, record(2, "ä".repeat(20_000) + "ü", null))).isFalse();
    }

    @Test
    void anEvaluationEndsAtItsTimeLimit() throws ExpressionException {
        AtomicInteger seconds = new AtomicInteger();
        RecordMatcher matcher = new RecordMatcher(new Filter("", "", "", "", "value.id == 42"), reader, () -> false,
                () -> seconds.addAndGet(2) * 1_000_000_000L);
        assertThat(matcher.matches(0, ORDER)).isFalse();
        assertThat(firstFailure(matcher)).contains("exceeded the limit of 1 s");
    }

    @Test
    void concatenationAndMapAreNotSupported() {
        assertThatThrownBy(() -> matcher("key == 'a' + 'b'")).hasMessageContaining("no matching overload");
        assertThatThrownBy(() -> matcher("value.l.map(x, x) == []")).isInstanceOf(ExpressionException.class);
    }

    @Test
    void aCancelledSearchAbortsTheEvaluation() throws ExpressionException {
        RecordMatcher matcher = new RecordMatcher(new Filter("", "", "", "", "value.id == 42"), reader, () -> true);
        assertThat(matcher.matches(0, ORDER)).isFalse();
        assertThat(matcher.skipped()).isEmpty();
    }

    @Test
    void bytesAreComparedAsBytes() throws ExpressionException {
        assertThat(matcher("key == b'\\x00\\x01'").matches(0, record(1, Instant.EPOCH, new byte[] {0, 1}, bytes("v")))).isTrue();
    }

    private static String firstFailure(RecordMatcher matcher) {
        Skipped first = matcher.skipped().get(0);
        return "partition " + first.partition() + ", offset " + first.offset() + ": " + first.detail();
    }

    private boolean matches(Filter filter) throws ExpressionException {
        return new RecordMatcher(filter, reader, () -> false).matches(0, ORDER);
    }

    private RecordMatcher matcher(String expression) throws ExpressionException {
        return new RecordMatcher(new Filter("", "", "", "", expression), reader, () -> false, STOPPED_CLOCK);
    }
}
