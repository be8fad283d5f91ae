package org.milena.broker.network.tls;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.HexFormat;
import org.apache.kafka.common.config.ConfigException;

/**
 * Loads a store, and loads it again when its content has changed. It compares content, because a file's time and identity are unreliable behind
 * swapped symbolic links and on network file systems. A change counts when two polls in a row have seen it, so a file that is being written is left
 * alone. Not thread-safe.
 */
final class StoreWatcher {

    /** Puts the content into use, or throws and changes nothing. */
    @FunctionalInterface
    interface Loader {
        void load(byte[] content) throws GeneralSecurityException, IOException;
    }

    private static final Logger LOG = System.getLogger(StoreWatcher.class.getName());
    /** Rejected content is tried again, because a certificate may become valid. */
    private static final int POLLS_BETWEEN_RETRIES = 10;

    private final String listener;
    private final StoreSource source;
    // Each is a digest of content, or the reason why it could not be read.
    private String loaded;
    private String seen;
    private String rejected;
    private int pollsSinceRejection;

    StoreWatcher(String listener, StoreSource source) {
        this.listener = listener;
        this.source = source;
    }

    StoreSource source() {
        return source;
    }

    /** @throws ConfigException names the key, the file and the cause */
    void load(Loader loader) {
        try {
            byte[] content = source.read();
            loader.load(content);
            loaded = digest(content);
        } catch (ConfigException e) {
            throw e;
        } catch (GeneralSecurityException | IOException | RuntimeException e) {
            throw new ConfigException(problem(e));
        }
    }

    /** Returns whether new content was loaded. Content that cannot be loaded is logged once. */
    boolean poll(Loader loader) {
        byte[] content = null;
        String state;
        try {
            content = source.read();
            state = digest(content);
        } catch (GeneralSecurityException | IOException e) {
            state = problem(e);
        }
        boolean stable = state.equals(seen);
        seen = state;
        if (state.equals(loaded)) {
            rejected = null;
            return false;
        }
        if (!stable || state.equals(rejected) && ++pollsSinceRejection % POLLS_BETWEEN_RETRIES != 0) {
            return false;
        }
        if (content == null) {
            reject(state, state);
            return false;
        }
        try {
            loader.load(content);
        } catch (GeneralSecurityException | IOException | RuntimeException e) {
            reject(state, problem(e));
            return false;
        }
        loaded = state;
        rejected = null;
        LOG.log(Level.INFO, "Listener {0} has loaded {1} and uses it for new connections", listener, source);
        return true;
    }

    /** Whether the source's current content could not be loaded. */
    boolean hasRejected() {
        return rejected != null;
    }

    private void reject(String state, String problem) {
        if (!state.equals(rejected)) {
            rejected = state;
            LOG.log(Level.WARNING, "{0}. The listener keeps its current certificates until this is corrected.", problem);
        }
    }

    private String problem(Exception e) {
        return "Listener " + listener + " cannot use " + source + ": " + e.getMessage();
    }

    private static String digest(byte[] content) throws GeneralSecurityException {
        return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(content));
    }
}
