package org.milena.broker.authorizer;

/**
 * Marks a {@link Principal} that a service has logged in: the service itself, or a user whose connector or query it runs.
 *
 * @param job the name of the connector or the id of the query; null if the login is for no particular one
 */
public record ServiceUse(Service service, String job) {

    /** The job without the mark of a sink connector. */
    public String jobName() {
        return job != null && job.endsWith(Service.SINK) ? job.substring(0, job.length() - Service.SINK.length()) : job;
    }

    /** The form in which it is forwarded to another broker. */
    public String encode() {
        return job == null ? service.key() : service.key() + ":" + job;
    }

    public static ServiceUse decode(String text) {
        String[] parts = text.split(":", 2);
        return new ServiceUse(Service.byKey(parts[0]).orElseThrow(), parts.length == 2 ? parts[1] : null);
    }
}
