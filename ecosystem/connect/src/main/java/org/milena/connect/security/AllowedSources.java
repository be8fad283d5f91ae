package org.milena.connect.security;

import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.config.provider.DirectoryConfigProvider;
import org.apache.kafka.common.config.provider.FileConfigProvider;
import org.milena.common.config.services.ConnectKeys;
import org.milena.service.ServiceSettings;

/** The directories and the OAuth URLs that an operator allows connector configs to name. By default there are none. */
record AllowedSources(ServiceSettings settings, List<String> listedDirectories, List<String> urls) {

    static final String DIRECTORIES = ConnectKeys.ALLOWED_DIRECTORIES;
    static final String URLS = ConnectKeys.ALLOWED_OAUTH_URLS;

    private static final String PROVIDERS = "config.providers";
    private static final Map<String, Class<?>> FILE_PROVIDERS =
            Map.of("file", TextFileConfigProvider.class, "directory", DirectoryConfigProvider.class);
    /** The class names of the providers that read files end like this, whether they are Kafka's or derived from them. */
    private static final List<String> READERS = List.of(FileConfigProvider.class.getSimpleName(), DirectoryConfigProvider.class.getSimpleName());

    AllowedSources(ServiceSettings settings) {
        this(settings, settings.values().getList(DIRECTORIES), settings.values().getList(URLS));
    }

    /**
     * Adds the providers {@code file} and {@code directory} if directories are listed, and confines every provider of their classes to these.
     *
     * @throws ConfigException if the operator has added such a provider without listing a directory, because it could then read any file
     */
    void limitProviders(Map<String, String> worker) {
        Set<String> names = Arrays.stream(worker.getOrDefault(PROVIDERS, "").split(",")).map(String::strip).filter(name -> !name.isEmpty())
                .collect(Collectors.toCollection(LinkedHashSet::new));
        String paths = directories().stream().map(Path::toString).collect(Collectors.joining(","));
        if (!paths.isEmpty()) {
            FILE_PROVIDERS.forEach((name, type) -> {
                names.add(name);
                worker.putIfAbsent(PROVIDERS + "." + name + ".class", type.getName());
            });
            worker.put(PROVIDERS, String.join(",", names));
        }
        for (String name : names) {
            String type = worker.getOrDefault(PROVIDERS + "." + name + ".class", "");
            if (READERS.stream().anyMatch(type.strip()::endsWith)) {
                if (paths.isEmpty()) {
                    throw new ConfigException("The config provider " + name + " reads files. List their directories in " + directoriesKey());
                }
                worker.put(PROVIDERS + "." + name + ".param.allowed.paths", paths);
            }
        }
    }

    boolean allowsFile(String file) {
        try {
            Path path = Path.of(file).normalize();
            return directories().stream().anyMatch(path::startsWith);
        } catch (InvalidPathException e) {
            return false;
        }
    }

    boolean allowsUrl(String url) {
        return (url.startsWith("https://") || url.startsWith("http://")) && urls.contains(url);
    }

    /** The further schema registries that get the login of the worker's converters. */
    List<String> converterLoginUrls() {
        return settings.values().getList(ConnectKeys.CONVERTER_LOGIN_URLS);
    }

    String directoriesKey() {
        return settings.fullKey(DIRECTORIES);
    }

    String urlsKey() {
        return settings.fullKey(URLS);
    }

    private List<Path> directories() {
        return listedDirectories.stream().map(directory -> Path.of(directory).toAbsolutePath().normalize()).toList();
    }
}
