package org.milena.broker.operation.activity;

import static org.milena.broker.operation.statistics.ActivityResponse.limited;

import java.time.Instant;
import java.util.List;
import org.milena.broker.api.Monitoring.Certificate;
import org.milena.broker.api.Monitoring.Client;
import org.milena.broker.api.Monitoring.Clients;
import org.milena.broker.api.Monitoring.Sample;
import org.milena.broker.api.Monitoring.Source;
import org.milena.broker.api.access.SecurityConfiguration.ClientAuth;
import org.milena.broker.api.access.SecurityConfiguration.Listener;
import org.milena.broker.api.cluster.ClusterMonitoring.BrokerClients;
import org.milena.broker.api.cluster.ClusterMonitoring.BrokerSummary;
import org.milena.protocol.message.DescribeBrokerActivityResponseData;
import org.milena.protocol.message.DescribeBrokerActivityResponseData.BrokerListener;
import org.milena.protocol.message.DescribeBrokerActivityResponseData.ClientLibrary;
import org.milena.protocol.message.DescribeBrokerActivityResponseData.ClientSource;
import org.milena.protocol.message.DescribeBrokerActivityResponseData.ListenerCertificate;
import org.milena.protocol.message.DescribeBrokerActivityResponseData.TrafficSample;

/** Reads and writes the parts SUMMARY and CLIENTS of a response to DescribeBrokerActivity. */
final class ActivityMessages {

    /** Clients choose their ids and software names. Longer texts are cut, so that one client cannot fill the response. */
    private static final int MAX_TEXT_LENGTH = 1_000;

    private ActivityMessages() {
    }

    /** Samples are sent with their age instead of their time, so that they can be summed although the brokers' clocks differ. */
    static DescribeBrokerActivityResponseData response(BrokerSummary summary, long nowMs) {
        DescribeBrokerActivityResponseData response = new DescribeBrokerActivityResponseData().setChanges(summary.changes());
        return response.setSamples(limited(summary.traffic(), sample -> write(sample, nowMs), response::setGap))
                .setListeners(limited(summary.listeners(), ActivityMessages::write, response::setGap))
                .setCertificates(limited(summary.certificates(), ActivityMessages::write, response::setGap));
    }

    static BrokerSummary summary(DescribeBrokerActivityResponseData response, long nowMs) {
        List<Sample> traffic = response.samples().stream().map(each -> new Sample(Instant.ofEpochMilli(nowMs - each.ageMs()), each.records(),
                each.bytesIn(), each.bytesOut(), each.cpu(), each.heapBytes())).toList();
        List<Certificate> certificates = response.certificates().stream().map(each -> new Certificate(each.listener(), each.subject(),
                Instant.ofEpochMilli(each.notBeforeMs()), Instant.ofEpochMilli(each.notAfterMs()), each.reloadFailed())).toList();
        return new BrokerSummary(response.changes(), traffic, listeners(response), certificates);
    }

    static DescribeBrokerActivityResponseData response(BrokerClients clients) {
        DescribeBrokerActivityResponseData response = new DescribeBrokerActivityResponseData().setConnectionCount(clients.libraries().connections());
        return response.setListeners(limited(clients.listeners(), ActivityMessages::write, response::setGap))
                .setLibraries(limited(clients.libraries().clients(), ActivityMessages::write, response::setGap))
                .setSources(limited(clients.connections(), ActivityMessages::write, response::setGap));
    }

    static BrokerClients clients(DescribeBrokerActivityResponseData response) {
        List<Client> libraries = response.libraries().stream().map(each -> new Client(each.software(), each.version(), each.guessed(),
                each.outdated(), each.connectionCount(), each.requests(), sources(each.sources()), each.sourceCount())).toList();
        return new BrokerClients(listeners(response), new Clients(response.connectionCount(), libraries), sources(response.sources()));
    }

    private static TrafficSample write(Sample sample, long nowMs) {
        return new TrafficSample().setAgeMs(nowMs - sample.at().toEpochMilli()).setRecords(sample.records()).setBytesIn(sample.bytesIn())
                .setBytesOut(sample.bytesOut()).setCpu(sample.cpu()).setHeapBytes(sample.heapBytes());
    }

    private static ListenerCertificate write(Certificate certificate) {
        return new ListenerCertificate().setListener(certificate.listener()).setSubject(cut(certificate.subject()))
                .setNotBeforeMs(certificate.notBefore().toEpochMilli()).setNotAfterMs(certificate.notAfter().toEpochMilli())
                .setReloadFailed(certificate.reloadFailed());
    }

    private static BrokerListener write(Listener listener) {
        return new BrokerListener().setListener(listener.name()).setProtocol(listener.protocol()).setMechanisms(listener.mechanisms())
                .setClientAuth(listener.clientAuth().name()).setKerberosService(listener.kerberosServiceName())
                .setBootstrapServers(listener.bootstrapServers());
    }

    private static List<Listener> listeners(DescribeBrokerActivityResponseData response) {
        return response.listeners().stream().map(each -> new Listener(each.listener(), each.protocol(), each.mechanisms(),
                ClientAuth.valueOf(each.clientAuth()), each.kerberosService(), each.bootstrapServers())).toList();
    }

    private static ClientLibrary write(Client library) {
        return new ClientLibrary().setSoftware(cut(library.name())).setVersion(cut(library.version())).setGuessed(library.guessed())
                .setOutdated(library.old()).setConnectionCount(library.connections()).setRequests(cut(library.requests()))
                .setSources(library.sources().stream().map(ActivityMessages::write).toList()).setSourceCount(library.sourceCount());
    }

    private static ClientSource write(Source source) {
        return new ClientSource().setClientId(cut(source.clientId())).setAddress(source.address()).setUser(cut(source.user()))
                .setListener(source.listener()).setConnectionCount(source.connections()).setMechanism(source.mechanism());
    }

    private static List<Source> sources(List<ClientSource> sources) {
        return sources.stream()
                .map(each -> new Source(each.clientId(), each.address(), each.user(), each.listener(), each.connectionCount(), each.mechanism()))
                .toList();
    }

    static String cut(String text) {
        return text.length() <= MAX_TEXT_LENGTH ? text : text.substring(0, MAX_TEXT_LENGTH) + "…";
    }
}
