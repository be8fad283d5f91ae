package org.milena.web.health;

import jakarta.annotation.PostConstruct;
import jakarta.ejb.EJB;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Named;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.DoubleFunction;
import java.util.function.ToDoubleFunction;
import org.milena.broker.api.Monitoring;
import org.milena.broker.api.Monitoring.Sample;
import org.milena.web.page.Format;
import org.milena.web.page.LineChart;
import org.milena.web.page.Texts;

/** This broker's traffic and load during the last half hour, as charts for the Facelets tag {@code <m:line>}. */
@Named("charts")
@RequestScoped
public class TrafficCharts {

    @EJB
    private Monitoring monitoring;

    /** Caches the charts, because the tag reads each one several times. */
    private final Map<String, LineChart> charts = new HashMap<>();
    private List<Sample> samples;

    @PostConstruct
    void load() {
        samples = monitoring.traffic().samples();
    }

    /** Messages in per second. */
    public LineChart getRecords() {
        return charts.computeIfAbsent("records", name -> chart(value -> Format.rate(value) + "/s").line("", values(Sample::records)));
    }

    /** Bytes in and out per second. */
    public LineChart getBytes() {
        return charts.computeIfAbsent("bytes", name -> chart(value -> Format.bytes(Math.round(value)) + "/s")
                .line(Texts.of("Health", "in"), values(Sample::bytesIn)).line(Texts.of("Health", "out"), values(Sample::bytesOut)));
    }

    /** The JVM's CPU usage, in percent of all processors. */
    public LineChart getCpu() {
        return charts.computeIfAbsent("cpu", name -> {
            int processors = monitoring.machine().processors();
            return chart(value -> Math.round(value) + "%").line("", values(sample -> Math.min(100, sample.cpu() * 100 / processors))).upTo(100);
        });
    }

    public LineChart getHeap() {
        return charts.computeIfAbsent("heap", name -> chart(value -> Format.bytes(Math.round(value)))
                .line("", values(Sample::heapBytes)).upTo(monitoring.machine().heapMax()));
    }

    private LineChart chart(DoubleFunction<String> format) {
        return LineChart.of(samples.stream().mapToLong(sample -> sample.at().toEpochMilli()).toArray(), format);
    }

    private double[] values(ToDoubleFunction<Sample> value) {
        return samples.stream().mapToDouble(value).toArray();
    }
}
