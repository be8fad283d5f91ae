package org.milena.tests.shop;

import static jakarta.resource.spi.TransactionSupport.TransactionSupportLevel.LocalTransaction;
import static jakarta.resource.spi.TransactionSupport.TransactionSupportLevel.XATransaction;

import jakarta.resource.ConnectionFactoryDefinition;
import jakarta.servlet.ServletContextListener;
import jakarta.servlet.annotation.WebListener;

/** The shop's connection factories for a standalone adapter. The broken ones cannot create a connection. */
@WebListener
@ConnectionFactoryDefinition(name = "java:app/shop/xa", interfaceName = ShopServlet.FACTORY, resourceAdapter = "milena-connector",
        transactionSupport = XATransaction, minPoolSize = 0, maxPoolSize = ShopServlet.POOL_SIZE, properties = "valueFormat=avro")
@ConnectionFactoryDefinition(name = "java:app/shop/local", interfaceName = ShopServlet.FACTORY, resourceAdapter = "milena-connector",
        transactionSupport = LocalTransaction, minPoolSize = 0)
@ConnectionFactoryDefinition(name = "java:app/shop/none", interfaceName = ShopServlet.FACTORY, resourceAdapter = "milena-connector",
        minPoolSize = 0)
@ConnectionFactoryDefinition(name = "java:app/shop/broken", interfaceName = ShopServlet.FACTORY, resourceAdapter = "milena-connector",
        transactionSupport = LocalTransaction, minPoolSize = 0, properties = "transactionTimeoutMs=0")
@ConnectionFactoryDefinition(name = "java:app/shop/broken-none", interfaceName = ShopServlet.FACTORY, resourceAdapter = "milena-connector",
        minPoolSize = 0, properties = "transactionTimeoutMs=0")
public class StandaloneFactories implements ServletContextListener {
}
