package org.milena.web.rest.view;

import java.util.List;
import org.milena.broker.api.operation.BrokerOperations.Move;

/**
 * The reassignment of a partition. The first broker of each replica list is the preferred leader.
 *
 * @param from        the broker ids of the replicas before the reassignment
 * @param to          the broker ids of the target replicas
 * @param bytes       the total to copy to all new replicas; 0 if only the preferred leader changes
 * @param copiedBytes the part of {@code bytes} that has been copied so far
 */
public record MoveView(String topic, int partition, List<Integer> from, List<Integer> to, long bytes, long copiedBytes) {

    public static List<MoveView> of(List<Move> moves) {
        return moves.stream().map(move -> new MoveView(move.topic(), move.partition(), move.from(), move.to(), move.bytes(), move.copiedBytes()))
                .toList();
    }
}
