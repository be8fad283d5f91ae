package org.milena.tests.shop;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.EnterpriseArchive;
import org.jboss.shrinkwrap.api.spec.JavaArchive;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.milena.testing.AlsoOnPayara;
import org.milena.testing.LongRun;
import org.milena.testing.server.AppServer;
import org.milena.testing.server.DeploymentException;
import org.milena.tests.server.Servers;

/** The shop as an EAR that embeds the adapter, beside the broker on the shared server. */
@AlsoOnPayara
class ShopIT extends ShopContract {

    private static AppServer server;

    @BeforeAll
    static void deploy() throws Exception {
        server = Servers.SHARED.withMilena();
        createTopics(server.bootstrap());
        Servers.deploy(server, ear("shop", ReceiptBean.class, Receipt.class).addAsLibraries(ShopLibraries.avro())
                .addAsModule(ShrinkWrap.create(WebArchive.class, "shop.war")
                        .addClasses(ShopServlet.class, Transactions.class, EmbeddedFactories.class)
                        .setManifest(new StringAsset("Dependencies: com.h2database.h2\n"))));
    }

    @AfterAll
    static void undeploy() throws Exception {
        Servers.SHARED.withMilena();
    }

    private static EnterpriseArchive ear(String name, Class<?>... beans) {
        return ShrinkWrap.create(EnterpriseArchive.class, name + ".ear").addAsModule(Servers.RAR.toFile(), "milena-connector.rar")
                .addAsModule(ShrinkWrap.create(JavaArchive.class, name + "-ejb.jar").addClasses(beans));
    }

    @Test
    @LongRun
    void aTypeThatContradictsTheBeanFailsTheDeployment() {
        EnterpriseArchive ear = ear("mistyped", MistypedBean.class);
        // With the shop's adapter there are two, so Payara needs the name.
        ear.getAsType(JavaArchive.class, "mistyped-ejb.jar").addAsManifestResource(new StringAsset("""
                <glassfish-ejb-jar><enterprise-beans><ejb>
                    <ejb-name>MistypedBean</ejb-name>
                    <mdb-resource-adapter><resource-adapter-mid>mistyped#milena-connector</resource-adapter-mid></mdb-resource-adapter>
                </ejb></enterprise-beans></glassfish-ejb-jar>
                """), "glassfish-ejb-jar.xml");

        assertThatThrownBy(() -> Servers.deploy(server, ear)).isInstanceOf(DeploymentException.class);
        server.awaitLog("Remove or correct keyType");
    }

    @Override
    String bootstrap() {
        return server.bootstrap();
    }

    @Override
    String get(String path) throws Exception {
        return server.get(path).body();
    }

    @Override
    List<String> log() throws Exception {
        return server.log();
    }
}
