package org.milena.tests.shop;

import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.File;
import java.net.URISyntaxException;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;

/** The libraries of an application that uses {@link Receipt}. */
public final class ShopLibraries {

    private ShopLibraries() {
    }

    /** Avro 1.12.2 and its dependencies. */
    public static File[] avro() throws URISyntaxException {
        List<File> jars = new ArrayList<>(List.of(new File(System.getProperty("milena.test.avro"))));
        for (Class<?> library : List.of(ObjectMapper.class, JsonFactory.class, JsonValue.class, Logger.class)) {
            jars.add(new File(library.getProtectionDomain().getCodeSource().getLocation().toURI()));
        }
        return jars.toArray(File[]::new);
    }
}
