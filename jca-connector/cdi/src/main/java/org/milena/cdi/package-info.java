/**
 * Sends and receives records in CDI beans, in the JTA transaction of their database work. A bean injects a {@link org.milena.cdi.Sender}, and
 * receives with methods that have {@link org.milena.cdi.OnRecord}. The server needs {@code milena-connector.rar}.
 *
 * <pre>{@code
 * @ApplicationScoped
 * public class Orders {
 *     @PersistenceContext EntityManager db;
 *     @Inject @Topic("orders") Sender<Order> orders;
 *
 *     @Transactional
 *     public void place(Order order) {
 *         db.persist(order);
 *         orders.send(order.getId(), order);
 *     }
 *
 *     @OnRecord(topic = "payments", group = "shop")
 *     void paid(Payment payment) {
 *         db.find(Order.class, payment.orderId()).markPaid();
 *     }
 * }
 * }</pre>
 */
package org.milena.cdi;
