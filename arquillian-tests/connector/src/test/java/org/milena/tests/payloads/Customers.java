package org.milena.tests.payloads;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.sql.Timestamp;
import java.util.Optional;
import org.milena.cdi.OnRecord;
import org.milena.cdi.Sender;
import org.milena.cdi.Topic;

/** Forwards each customer in every way in which a sender can convert it. */
@ApplicationScoped
public class Customers {

    @Inject
    @Topic(value = "payloads-out", name = "byJackson")
    Sender<Customer> byJackson;
    @Inject
    @Topic(value = "payloads-out", name = "byJsonb", properties = "jsonMapper=dashes")
    Sender<Visit> byJsonb;
    @Inject
    @Topic(value = "payloads-out", name = "bySerializer",
            properties = {"valueSerializer=org.milena.tests.payloads.TaggingSerializer", "valueSerializerConfig=tag=own"})
    Sender<Object> bySerializer;
    @Inject
    @Topic(value = "payloads-out", name = "undecided")
    Sender<Customer> undecided;

    /** A class that is written for JSON-B. */
    public record Visit(String homeTown, Timestamp at) {
    }

    @OnRecord(topic = "payloads-in", group = "payloads", properties = "jsonMapper=jackson")
    public void forward(Optional<Customer> received) {
        received.ifPresent(customer -> {
            byJackson.send(new Customer(customer.number(), customer.homeTown(), "1234"));
            byJsonb.send(new Visit(customer.homeTown(), null));
        });
        bySerializer.send(received);
    }

    @OnRecord(topic = "payloads-visits", group = "payloads-visits", deliveryCountLimit = 1, properties = "jsonMode=strict")
    public void visit(Visit visit) {
        if (visit.homeTown().equals("disclose")) {
            undecided.send(new Customer("c-2", null, "1234"));
        }
        bySerializer.send(visit.at().toInstant());
    }

    @OnRecord(topic = "payloads-dashes", group = "payloads-dashes", properties = "jsonMapper=jsonb")
    public void dashes(Visit visit) {
        bySerializer.send("from " + visit.homeTown());
    }
}
