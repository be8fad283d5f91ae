package org.milena.broker.operation.activity;

import static org.milena.broker.operation.statistics.ActivityResponse.elements;
import static org.milena.protocol.schema.ActivitySchemas.ADDRESS;
import static org.milena.protocol.schema.ActivitySchemas.AGE_MS;
import static org.milena.protocol.schema.ActivitySchemas.BOOTSTRAP_SERVERS;
import static org.milena.protocol.schema.ActivitySchemas.BYTES_IN;
import static org.milena.protocol.schema.ActivitySchemas.BYTES_OUT;
import static org.milena.protocol.schema.ActivitySchemas.CERTIFICATES;
import static org.milena.protocol.schema.ActivitySchemas.CHANGES;
import static org.milena.protocol.schema.ActivitySchemas.CLIENT_AUTH;
import static org.milena.protocol.schema.ActivitySchemas.CLIENT_ID;
import static org.milena.protocol.schema.ActivitySchemas.CONNECTION_COUNT;
import static org.milena.protocol.schema.ActivitySchemas.CPU;
import static org.milena.protocol.schema.ActivitySchemas.GUESSED;
import static org.milena.protocol.schema.ActivitySchemas.HEAP_BYTES;
import static org.milena.protocol.schema.ActivitySchemas.KERBEROS_SERVICE;
import static org.milena.protocol.schema.ActivitySchemas.LIBRARIES;
import static org.milena.protocol.schema.ActivitySchemas.LISTENER;
import static org.milena.protocol.schema.ActivitySchemas.LISTENERS;
import static org.milena.protocol.schema.ActivitySchemas.MECHANISM;
import static org.milena.protocol.schema.ActivitySchemas.MECHANISMS;
import static org.milena.protocol.schema.ActivitySchemas.NOT_AFTER_MS;
import static org.milena.protocol.schema.ActivitySchemas.NOT_BEFORE_MS;
import static org.milena.protocol.schema.ActivitySchemas.OUTDATED;
import static org.milena.protocol.schema.ActivitySchemas.PROTOCOL;
import static org.milena.protocol.schema.ActivitySchemas.RECORDS;
import static org.milena.protocol.schema.ActivitySchemas.RELOAD_FAILED;
import static org.milena.protocol.schema.ActivitySchemas.REQUESTS;
import static org.milena.protocol.schema.ActivitySchemas.SAMPLES;
import static org.milena.protocol.schema.ActivitySchemas.SOFTWARE;
import static org.milena.protocol.schema.ActivitySchemas.SOURCES;
import static org.milena.protocol.schema.ActivitySchemas.SOURCE_COUNT;
import static org.milena.protocol.schema.ActivitySchemas.SUBJECT;
import static org.milena.protocol.schema.ActivitySchemas.USER;
import static org.milena.protocol.schema.ActivitySchemas.VERSION;

import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import org.apache.kafka.common.protocol.types.Struct;
import org.milena.broker.api.Monitoring.Certificate;
import org.milena.broker.api.Monitoring.Client;
import org.milena.broker.api.Monitoring.Clients;
import org.milena.broker.api.Monitoring.Sample;
import org.milena.broker.api.Monitoring.Source;
import org.milena.broker.api.access.SecurityConfiguration.ClientAuth;
import org.milena.broker.api.access.SecurityConfiguration.Listener;
import org.milena.broker.api.cluster.ClusterMonitoring.BrokerClients;
import org.milena.broker.api.cluster.ClusterMonitoring.BrokerSummary;
import org.milena.broker.operation.statistics.ActivityResponse;

/** Reads and writes the parts SUMMARY and CLIENTS of a response to DescribeBrokerActivity. */
final class ActivityMessages {

    /** Clients choose their ids and software names. Longer texts are cut, so that one client cannot fill the response. */
    private static final int MAX_TEXT_LENGTH = 1_000;

    private ActivityMessages() {
    }

    /** Samples are sent with their age instead of their time, so that they can be summed although the brokers' clocks differ. */
    static Struct response(BrokerSummary summary, long nowMs) {
        return new ActivityResponse().set(CHANGES, summary.changes())
                .setAll(SAMPLES, summary.traffic(), (struct, sample) -> struct.set(AGE_MS.name, nowMs - sample.at().toEpochMilli())
                        .set(RECORDS.name, sample.records()).set(BYTES_IN.name, sample.bytesIn()).set(BYTES_OUT.name, sample.bytesOut())
                        .set(CPU.name, sample.cpu()).set(HEAP_BYTES.name, sample.heapBytes()))
                .setAll(LISTENERS, summary.listeners(), ActivityMessages::writeListener)
                .setAll(CERTIFICATES, summary.certificates(), (struct, certificate) -> struct.set(LISTENER.name, certificate.listener())
                        .set(SUBJECT.name, cut(certificate.subject())).set(NOT_BEFORE_MS.name, certificate.notBefore().toEpochMilli())
                        .set(NOT_AFTER_MS.name, certificate.notAfter().toEpochMilli()).set(RELOAD_FAILED.name, certificate.reloadFailed()))
                .build();
    }

    static BrokerSummary summary(Struct response, long nowMs) {
        List<Sample> traffic = elements(response, SAMPLES).map(sample -> new Sample(Instant.ofEpochMilli(nowMs - sample.getLong(AGE_MS.name)),
                (Double) sample.get(RECORDS.name), (Double) sample.get(BYTES_IN.name), (Double) sample.get(BYTES_OUT.name),
                (Double) sample.get(CPU.name), sample.getLong(HEAP_BYTES.name))).toList();
        List<Certificate> certificates = elements(response, CERTIFICATES).map(certificate -> new Certificate(certificate.getString(LISTENER.name),
                certificate.getString(SUBJECT.name), Instant.ofEpochMilli(certificate.getLong(NOT_BEFORE_MS.name)),
                Instant.ofEpochMilli(certificate.getLong(NOT_AFTER_MS.name)), (Boolean) certificate.get(RELOAD_FAILED.name))).toList();
        return new BrokerSummary(response.getLong(CHANGES.name), traffic, listeners(response), certificates);
    }

    static Struct response(BrokerClients clients) {
        return new ActivityResponse().set(CONNECTION_COUNT, clients.libraries().connections())
                .setAll(LISTENERS, clients.listeners(), ActivityMessages::writeListener)
                .setAll(LIBRARIES, clients.libraries().clients(), ActivityMessages::writeLibrary)
                .setAll(SOURCES, clients.connections(), ActivityMessages::writeSource).build();
    }

    static BrokerClients clients(Struct response) {
        List<Client> libraries = elements(response, LIBRARIES).map(library -> new Client(library.getString(SOFTWARE.name),
                library.getString(VERSION.name), (Boolean) library.get(GUESSED.name), (Boolean) library.get(OUTDATED.name),
                library.getInt(CONNECTION_COUNT.name), library.getString(REQUESTS.name), sources(library), library.getInt(SOURCE_COUNT.name)))
                .toList();
        return new BrokerClients(listeners(response), new Clients(response.getInt(CONNECTION_COUNT.name), libraries), sources(response));
    }

    private static Struct writeListener(Struct struct, Listener listener) {
        return struct.set(LISTENER.name, listener.name()).set(PROTOCOL.name, listener.protocol())
                .set(MECHANISMS.name, listener.mechanisms().toArray()).set(CLIENT_AUTH.name, listener.clientAuth().name())
                .set(KERBEROS_SERVICE.name, listener.kerberosServiceName()).set(BOOTSTRAP_SERVERS.name, listener.bootstrapServers().toArray());
    }

    private static List<Listener> listeners(Struct response) {
        return elements(response, LISTENERS).map(listener -> new Listener(listener.getString(LISTENER.name), listener.getString(PROTOCOL.name),
                strings(listener.getArray(MECHANISMS.name)), ClientAuth.valueOf(listener.getString(CLIENT_AUTH.name)),
                listener.getString(KERBEROS_SERVICE.name), strings(listener.getArray(BOOTSTRAP_SERVERS.name)))).toList();
    }

    private static Struct writeLibrary(Struct struct, Client library) {
        return struct.set(SOFTWARE.name, cut(library.name())).set(VERSION.name, cut(library.version())).set(GUESSED.name, library.guessed())
                .set(OUTDATED.name, library.old()).set(CONNECTION_COUNT.name, library.connections()).set(REQUESTS.name, cut(library.requests()))
                .set(SOURCES.name, library.sources().stream().map(source -> writeSource(struct.instance(SOURCES.name), source)).toArray())
                .set(SOURCE_COUNT.name, library.sourceCount());
    }

    private static Struct writeSource(Struct struct, Source source) {
        return struct.set(CLIENT_ID.name, cut(source.clientId())).set(ADDRESS.name, source.address()).set(USER.name, cut(source.user()))
                .set(LISTENER.name, source.listener()).set(CONNECTION_COUNT.name, source.connections()).set(MECHANISM.name, source.mechanism());
    }

    private static List<Source> sources(Struct holder) {
        return elements(holder, SOURCES).map(source -> new Source(source.getString(CLIENT_ID.name), source.getString(ADDRESS.name),
                source.getString(USER.name), source.getString(LISTENER.name), source.getInt(CONNECTION_COUNT.name), source.getString(MECHANISM.name)))
                .toList();
    }

    private static List<String> strings(Object[] array) {
        return Arrays.stream(array).map(String.class::cast).toList();
    }

    static String cut(String text) {
        return text.length() <= MAX_TEXT_LENGTH ? text : text.substring(0, MAX_TEXT_LENGTH) + "…";
    }
}
