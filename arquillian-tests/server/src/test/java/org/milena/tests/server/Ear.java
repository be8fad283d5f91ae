package org.milena.tests.server;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import org.jboss.shrinkwrap.api.Node;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.importer.ZipImporter;
import org.jboss.shrinkwrap.api.spec.EnterpriseArchive;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.milena.testing.server.AppServer;

/** The EAR that is shipped. */
final class Ear {

    private static final String DESCRIPTOR = "WEB-INF/web.xml";
    private static final String EVERYTHING = "<url-pattern>/*</url-pattern>";

    private Ear() {
    }

    /** With a test class in its WAR, which Arquillian calls there without a login; otherwise unchanged. */
    static EnterpriseArchive with(Class<?> test) {
        EnterpriseArchive ear = ShrinkWrap.create(ZipImporter.class, AppServer.EAR_NAME).importFrom(AppServer.ear().toFile())
                .as(EnterpriseArchive.class);
        WebArchive war = ear.getAsType(WebArchive.class, "milena-web-admin.war");
        String descriptor = text(war.delete(DESCRIPTOR));
        if (!descriptor.contains(EVERYTHING)) {
            throw new AssertionError("the login filter is no longer for " + EVERYTHING);
        }
        war.addClass(test).add(new StringAsset(descriptor.replace(EVERYTHING, "<url-pattern>/overview</url-pattern>")), DESCRIPTOR);
        return ear;
    }

    private static String text(Node file) {
        try (InputStream content = file.getAsset().openStream()) {
            return new String(content.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
