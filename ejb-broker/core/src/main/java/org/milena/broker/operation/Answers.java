package org.milena.broker.operation;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.Errors;

/** Several answers for one operation. */
final class Answers {

    private Answers() {
    }

    /** Of all that are asked, in their order; fails when one does. */
    static <Q, R> CompletableFuture<List<R>> ofAll(List<Q> asked, Function<Q, CompletableFuture<R>> question) {
        List<CompletableFuture<R>> answers = asked.stream().map(question).toList();
        return CompletableFuture.allOf(answers.toArray(CompletableFuture[]::new))
                .thenApply(done -> answers.stream().map(CompletableFuture::join).toList());
    }

    /** Both lists in one; fails if either fails. */
    static <R> CompletableFuture<List<R>> concat(CompletableFuture<List<R>> first, CompletableFuture<List<R>> second) {
        return first.thenCombine(second, (head, tail) -> tail.isEmpty() ? head : Stream.concat(head.stream(), tail.stream()).toList());
    }

    /** The answer; or another one, if it is an error of this kind. */
    static <R> CompletableFuture<R> orElse(CompletableFuture<R> answer, Class<? extends Throwable> kind, Supplier<CompletableFuture<R>> other) {
        return answer.handle((result, error) -> error == null ? answer
                : kind.isInstance(Errors.maybeUnwrapException(error)) ? other.get() : answer).thenCompose(chosen -> chosen);
    }
}
