package org.milena.tests.store;

import jakarta.ejb.Stateless;
import jakarta.inject.Inject;
import org.milena.cdi.OnRecord;
import org.milena.cdi.Sender;
import org.milena.cdi.Topic;
import org.milena.tests.shop.Receipt;

/** An enterprise bean that turns text into Avro and back. */
@Stateless
public class Receipts {

    @Inject
    @Topic("store-receipts")
    Sender<Receipt> receipts;
    @Inject
    @Topic("store-receipts-read")
    Sender<String> read;

    @OnRecord(topic = "store-receipts-due", group = "receipts")
    public void issue(String id) {
        receipts.send(Receipt.paid(id));
    }

    @OnRecord(topic = "store-receipts", group = "receipts")
    public void read(Receipt receipt) {
        read.send(receipt.get(0) + " " + receipt.get(1));
    }
}
