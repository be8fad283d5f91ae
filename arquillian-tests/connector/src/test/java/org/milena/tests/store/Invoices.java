package org.milena.tests.store;

import jakarta.annotation.Resource;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.transaction.UserTransaction;
import java.io.IOException;
import org.milena.cdi.DeclareTopic;
import org.milena.cdi.SendException;
import org.milena.cdi.Sender;
import org.milena.cdi.Topic;

/** Stores an invoice with one relation, and sends it from a new persistence context: {@code ?relation=r&way=managed|fetched|reference|detached}. */
@WebServlet("/invoices")
@DeclareTopic(name = "store-invoices")
public class Invoices extends HttpServlet {

    private static final long serialVersionUID = 1L;

    @PersistenceContext
    private transient EntityManager db;
    @Resource
    private transient UserTransaction transaction;
    @Inject
    @Topic(value = "store-invoices", transactional = false)
    private transient Sender<Invoice> invoices;

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
        String relation = request.getParameter("relation");
        String way = request.getParameter("way");
        String id = relation + "-" + way;
        response.setContentType("text/plain");
        try {
            store(id, relation);
            transaction.begin();
            try {
                invoices.send(read(id, relation, way));
                response.getWriter().print("sent");
            } finally {
                transaction.rollback();
            }
        } catch (SendException e) {
            response.getWriter().print(e.getMessage());
        } catch (Exception e) {
            throw new IOException(e);
        }
    }

    private void store(String id, String relation) throws Exception {
        Buyer buyer = new Buyer();
        buyer.setId("of-" + id);
        Invoice invoice = new Invoice();
        invoice.id = id;
        invoice.relate(relation, buyer);
        transaction.begin();
        db.persist(buyer);
        db.persist(invoice);
        transaction.commit();
    }

    private Invoice read(String id, String relation, String way) {
        Invoice invoice = switch (way) {
            case "reference" -> db.getReference(Invoice.class, id);
            case "fetched" -> db.createQuery("select i from Invoice i join fetch i." + relation + " where i.id = :id", Invoice.class)
                    .setParameter("id", id).getSingleResult();
            default -> db.find(Invoice.class, id);
        };
        if (way.equals("detached")) {
            db.clear();
        }
        return invoice;
    }
}
