package org.milena.cdi.runtime;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.milena.cdi.runtime.WebModules.WebModule;
import org.milena.connector.spi.Application;
import org.milena.connector.spi.ServerDeployment;

/** Finds the keys in a WAR's config that are meant for the listeners and senders of another module, which does not read them. */
final class MisplacedConfig {

    private static final Logger LOG = System.getLogger(MisplacedConfig.class.getName());

    /** A listener or a sender. */
    private record Named(String kind, String name, ClassLoader module) {
    }

    private final List<Named> all = new ArrayList<>();

    MisplacedConfig(List<BeanListener> listeners, Collection<SenderDefinition> senders) {
        listeners.forEach(listener -> all.add(new Named("listener", listener.name(), listener.module())));
        senders.forEach(sender -> all.add(new Named("sender", sender.name(), sender.module())));
    }

    /**
     * A key without a name may be meant for the WAR alone, so it only causes a warning.
     *
     * @throws IllegalArgumentException if a key names a listener or sender, and reaches none of that name
     */
    void check(WebModule war, Attachment attachment) {
        if (ServerDeployment.of(war.loader()).webModules().orElse(0) < 2) {
            return;
        }
        Application config = attachment.module(war.loader());
        for (Named named : all.stream().filter(each -> each.module() != war.loader()).toList()) {
            Set<String> unread = new TreeSet<>(config.overrideKeys(named.kind(), named.name()));
            namesakes(named).forEach(each -> unread.removeAll(attachment.module(each.module()).overrideKeys(each.kind(), each.name())));
            if (!unread.isEmpty()) {
                throw new IllegalArgumentException("The web module \"" + war.contextPath() + "\" sets " + unread + ", but that " + named.kind()
                        + " is in another module, which does not read this config. Move the keys there");
            }
        }
        Set<String> unread = new TreeSet<>();
        for (ClassLoader module : all.stream().map(Named::module).filter(each -> !ServerDeployment.isWebModule(each)).distinct().toList()) {
            List<String> read = attachment.module(module).defaultKeys();
            config.defaultKeys().stream().filter(key -> !read.contains(key)).forEach(unread::add);
        }
        if (!unread.isEmpty()) {
            LOG.log(Level.WARNING, "The web module \"" + war.contextPath() + "\" sets " + unread + ". In an EAR with several WARs, that does not"
                    + " apply to the listeners and senders of EJB jars and libraries. If it should, set the keys there too");
        }
    }

    /** Includes longer names, whose keys begin alike. */
    private Stream<Named> namesakes(Named named) {
        return all.stream().filter(each -> each.kind().equals(named.kind()) && (each.name() + ".").startsWith(named.name() + "."));
    }
}
