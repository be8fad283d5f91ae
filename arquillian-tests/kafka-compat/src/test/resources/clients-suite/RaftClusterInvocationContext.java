package org.apache.kafka.common.test.junit;

import java.util.List;
import org.apache.kafka.common.test.api.ClusterConfig;
import org.apache.kafka.common.test.api.Type;
import org.junit.jupiter.api.extension.AfterTestExecutionCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.Extension;
import org.junit.jupiter.api.extension.TestTemplateInvocationContext;

/** Precedes Kafka's class of this name on the class path, so that each case of the suite gets a {@link MilenaCluster}. */
public final class RaftClusterInvocationContext implements TestTemplateInvocationContext {

    private final ClusterConfig config;
    private final Type type;

    public RaftClusterInvocationContext(String displayName, ClusterConfig config, boolean isCombined) {
        this.config = config;
        this.type = isCombined ? Type.CO_KRAFT : Type.KRAFT;
    }

    @Override
    public List<Extension> getAdditionalExtensions() {
        MilenaCluster cluster = new MilenaCluster(config, type);
        BeforeEachCallback start = context -> {
            if (config.isAutoStart()) {
                cluster.start();
            }
        };
        AfterTestExecutionCallback stop = context -> cluster.stop();
        ExecutionCondition once = context -> isRepetition() ? ConditionEvaluationResult.disabled("the same case in another layout")
                : ConditionEvaluationResult.enabled("");
        return List.of(once, start, stop, new ClusterInstanceParameterResolver(cluster));
    }

    /** Milena has no controller nodes, so Kafka's two layouts are the same cluster. */
    private boolean isRepetition() {
        return type == Type.CO_KRAFT && config.clusterTypes().contains(Type.KRAFT);
    }
}
