package org.milena.connector.ra;

/** Controls and observes one activation, for its MBean and for a method listener. */
record ActivationControl(InboundConfig config, GroupActivation activation, ResourceOutage outage, DeliveryStatistics statistics)
        implements ActivationControlMXBean {

    @Override
    public String getGroupId() {
        return activation.groupId();
    }

    @Override
    public String getState() {
        if (activation.isPaused()) {
            return "PAUSED";
        }
        if (!activation.isMember()) {
            return statistics.hasDeliveryLongerThan(config.consumer().maxPollIntervalMs()) ? "STUCK" : "CONNECTING";
        }
        if (outage.isPaused()) {
            return "OUTAGE";
        }
        if (activation.awaitingDeadLetter() > 0 || statistics.isPostponed()
                || statistics.hasDeliveryLongerThan(config.consumer().maxPollIntervalMs())) {
            return "STUCK";
        }
        return statistics.isRetrying() ? "RETRYING" : "RUNNING";
    }

    @Override
    public boolean isMember() {
        return activation.isMember();
    }

    @Override
    public int getPartitions() {
        return activation.partitions();
    }

    @Override
    public boolean isPaused() {
        return activation.isPaused();
    }

    @Override
    public String getResourceOutage() {
        return outage.reason();
    }

    @Override
    public int getAwaitingDeadLetter() {
        return activation.awaitingDeadLetter();
    }

    @Override
    public String getLastError() {
        DeliveryStatistics.Failure failure = statistics.lastFailure();
        return failure == null ? null : failure.message();
    }

    @Override
    public long getProcessedRecords() {
        return statistics.processedRecords();
    }

    @Override
    public long getFailedDeliveries() {
        return statistics.failedDeliveries();
    }

    @Override
    public long getDeadLetters() {
        return statistics.deadLetters();
    }

    @Override
    public long getProcessingTimeMs() {
        return statistics.processingTimeMs();
    }

    @Override
    public void pause() {
        activation.pause();
    }

    @Override
    public void resume() {
        activation.resume();
    }
}
