package org.milena.tests.acceptance.steps;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Semaphore;
import org.eclipse.microprofile.config.ConfigProvider;
import org.milena.cdi.OnRecord;
import org.milena.cdi.Sender;
import org.milena.cdi.Topic;

/** The application of {@link ListenerStep}. If it finds the file {@code forwarder.hold}, it deletes that and never ends its delivery. */
@ApplicationScoped
public class ForwardingBean {

    @Inject
    @Topic(value = "${forwarder.id}-out", name = "out")
    Sender<String> out;

    @OnRecord(name = "forward", topic = "${forwarder.id}-in", group = "${forwarder.id}")
    void forward(String value) throws IOException {
        out.send(value);
        if (Files.deleteIfExists(Path.of(ConfigProvider.getConfig().getValue("forwarder.hold", String.class)))) {
            new Semaphore(0).acquireUninterruptibly();
        }
    }
}
