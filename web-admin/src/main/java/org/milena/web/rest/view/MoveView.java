package org.milena.web.rest.view;

import java.util.List;
import org.milena.broker.api.operation.BrokerOperations.Move;

/** The reassignment of a partition. The fields are described in {@link Move}. */
public record MoveView(String topic, int partition, List<Integer> from, List<Integer> to, long bytes, long copiedBytes) {

    public static List<MoveView> of(List<Move> moves) {
        return moves.stream().map(move -> new MoveView(move.topic(), move.partition(), move.from(), move.to(), move.bytes(), move.copiedBytes()))
                .toList();
    }
}
