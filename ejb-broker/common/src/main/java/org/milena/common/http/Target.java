package org.milena.common.http;

import java.net.MalformedURLException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URL;

/**
 * The parts of a request's URL.
 *
 * @param origin the scheme, the host and, unless it is the default, the port
 * @param host   without the brackets of an IPv6 address
 */
record Target(URI origin, String host, int port, String pathAndQuery) {

    private static final int MAX_PORT = 65_535;

    static Target parse(String text) throws MalformedURLException {
        try {
            // Unlike URI, URL finds a host name with an underscore, which is common for containers.
            URL url = new URI(new URI(text).toASCIIString()).toURL();
            if (url.getProtocol().matches("https?") && !url.getHost().isEmpty() && url.getPort() <= MAX_PORT) {
                int port = url.getPort() < 0 ? url.getDefaultPort() : url.getPort();
                URI origin = new URI(url.getProtocol() + "://" + url.getHost() + (port == url.getDefaultPort() ? "" : ":" + port));
                return new Target(origin, url.getHost().replaceAll("[\\[\\]]", ""), port, (url.getPath().isEmpty() ? "/" : "") + url.getFile());
            }
        } catch (URISyntaxException | MalformedURLException | IllegalArgumentException e) {
            throw malformed(); // without the cause, which quotes the URL
        }
        throw malformed();
    }

    private static MalformedURLException malformed() {
        return new MalformedURLException("the URL must look like http://host:8080/path or https://host/path");
    }

    boolean isHttps() {
        return origin.getScheme().equals("https");
    }
}
