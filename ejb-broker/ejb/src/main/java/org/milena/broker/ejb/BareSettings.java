package org.milena.broker.ejb;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.kafka.common.config.ConfigException;
import org.milena.broker.api.Configuration.Setting;
import org.milena.broker.config.BrokerConfig;
import org.milena.broker.config.BrokerKeys;
import org.milena.broker.config.UrlCredentials;
import org.milena.broker.log.NioDisk;
import org.milena.broker.log.OthersFiles;

/**
 * What Milena takes from settings of the whole server that have Kafka's names alone. Another application may be meant by them, and its log
 * clean-up would delete records from a directory that it thinks its own.
 *
 * @param taken by key
 */
record BareSettings(Map<String, Setting> taken) {

    private static final int NAMES_SHOWN = 3;

    static BareSettings of(Settings settings) {
        Map<String, Setting> taken = new TreeMap<>();
        BrokerKeys.KEYS.all().keySet().forEach(key -> settings.bare(key).ifPresent(setting ->
            taken.put(key, new Setting(UrlCredentials.mask(BrokerKeys.KEYS.get(key), setting.value()), setting.source()))));
        return new BareSettings(taken);
    }

    /** Names each with its source. */
    Optional<String> warning() {
        return taken.isEmpty() ? Optional.empty() : Optional.of("Milena uses these server-wide configs, which lack "
                + "its prefix: " + taken.entrySet().stream()
            .map(e -> e.getKey() + "=" + e.getValue().value() + " (" + e.getValue().source() + ")").collect(Collectors.joining(", "))
            + ". If they are meant for another application, override them with prefixed keys such as "
            + Settings.PREFIX + taken.keySet().iterator().next());
    }

    /** @throws ConfigException log directories are named by such a setting, and one has files of another program and no partition */
    void refuseDirectoryOfOthers(BrokerConfig config) {
        String key = config.list("log.dirs").isEmpty() ? "log.dir" : "log.dirs";
        Setting setting = taken.get(key);
        if (setting == null) {
            return;
        }
        for (Path directory : config.logDirs()) {
            List<String> others = othersFiles(directory);
            if (!others.isEmpty()) {
                throw new ConfigException(key + "=" + setting.value() + " (" + setting.source() + ") makes " + directory + " a log directory, but it "
                        + "contains no partition and has files of another program: "
                    + others.stream().limit(NAMES_SHOWN).collect(Collectors.joining(", "))
                    + (others.size() > NAMES_SHOWN ? " and " + (others.size() - NAMES_SHOWN) + " more" : "") + ". Set " + Settings.PREFIX + key
                    + " to a directory that only Milena uses, or to this directory to confirm it");
            }
        }
    }

    private static List<String> othersFiles(Path directory) {
        try {
            return OthersFiles.in(new NioDisk(), directory);
        } catch (IOException e) {
            return List.of(); // what is wrong with it will be said when it is opened
        }
    }
}
