package org.milena.broker.access;

import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;
import org.milena.broker.access.AccessStore.StoredUser;

/**
 * The stored form of a user's password: SCRAM keys for one or both mechanisms. The first keys also verify the password itself, for the console and
 * for PLAIN. Immutable, except that it remembers a quick hash of the password once that has been verified.
 *
 * <p>Release 0.2 reads and writes only the <em>legacy hash</em>, {@code PBKDF2WithHmacSHA512:iterations:salt:hash}, which is the SaltedPassword
 * of SCRAM-SHA-512. While a user has one, it is the authority: the keys are stored with its fingerprint, and are ignored once it has changed.
 */
final class Password {

    /** Where a password came from. */
    enum Origin {
        /** Typed in the console, sent to the REST API, or configured. */
        CHOSEN,
        /** Random, and too long to guess. */
        GENERATED,
        /** AlterUserScramCredentials, which sets the keys of each mechanism separately. */
        SCRAM_API
    }

    private static final String LEGACY_ALGORITHM = "PBKDF2WithHmacSHA512";
    private static final String SETTLED = "settled";
    private static final String CONVERTED = "converted";

    private final Origin origin;
    private final List<ScramKeys> keys;
    private final String legacyHash;
    /** The SaltedPassword is or was stored, so a backup may contain it. It is enough for a SCRAM login until the salt changes. */
    private final boolean exposed;
    private volatile byte[] quickHash;

    private Password(Origin origin, List<ScramKeys> keys, String legacyHash, boolean exposed) {
        this.origin = origin;
        this.keys = List.copyOf(keys);
        this.legacyHash = legacyHash;
        this.exposed = exposed;
    }

    /** @param legacyHash null unless a broker of release 0.2 may have to verify the password */
    static Password of(Origin origin, List<ScramKeys> keys, String legacyHash) {
        return new Password(origin, keys, legacyHash, legacyHash != null);
    }

    static String legacyHash(int iterations, byte[] salt, byte[] saltedPassword) {
        return String.join(":", LEGACY_ALGORITHM, String.valueOf(iterations), ScramKeys.base64(salt), ScramKeys.base64(saltedPassword));
    }

    /** Null if the user has no password. */
    static Password decode(StoredUser user) {
        String legacyHash = user.legacyPasswordHash();
        if (user.scramKeys() != null) {
            List<String> fields = List.of(user.scramKeys().split(" "));
            String state = fields.get(1);
            if (legacyHash == null ? state.equals(SETTLED) || state.equals(CONVERTED) : state.equals(Secrets.hash(legacyHash))) {
                return new Password(Origin.valueOf(fields.get(0)), fields.stream().skip(2).map(ScramKeys::decode).toList(), legacyHash,
                        !state.equals(SETTLED));
            }
        }
        if (legacyHash == null) {
            return null;
        }
        String[] parts = legacyHash.split(":");
        return of(Origin.CHOSEN, List.of(ScramKeys.of(ScramMechanism.SCRAM_SHA_512, Integer.parseInt(parts[1]), Base64.getDecoder().decode(parts[2]),
                Base64.getDecoder().decode(parts[3]))), legacyHash);
    }

    /** Returns the user with this password, whose keys are stored as {@code origin state keys...}. */
    StoredUser storeIn(StoredUser user, Instant changedAt) {
        String state = legacyHash != null ? Secrets.hash(legacyHash) : exposed ? CONVERTED : SETTLED;
        return user.withPassword(legacyHash, origin + " " + state + " " + keys.stream().map(ScramKeys::encode).collect(Collectors.joining(" ")),
                changedAt);
    }

    Origin origin() {
        return origin;
    }

    List<ScramKeys> keys() {
        return keys;
    }

    Optional<ScramKeys> keys(ScramMechanism mechanism) {
        return keys.stream().filter(each -> each.mechanism() == mechanism).findAny();
    }

    /** The keys that verify the password itself. */
    ScramKeys primary() {
        return keys.get(0);
    }

    /** Whether to derive new keys when the password is next presented: to add SCRAM-SHA-256, or to replace an exposed salt. */
    boolean needsRenewal() {
        return exposed && (legacyHash == null || keys(ScramMechanism.SCRAM_SHA_256).isEmpty());
    }

    /**
     * The successor of a password that {@linkplain #needsRenewal needs renewal}. A legacy hash stays as it is, because a broker of release 0.2
     * takes any other for a changed password.
     *
     * @param derived from the same text, with new salts
     */
    Password renewedBy(Password derived) {
        return legacyHash == null ? derived
                : of(origin, List.of(primary(), derived.keys(ScramMechanism.SCRAM_SHA_256).orElseThrow()), legacyHash);
    }

    Password withoutLegacyHash() {
        return new Password(origin, keys, null, exposed);
    }

    /** As in Kafka, keys that the SCRAM API has set for the other mechanism stay. Any other password is replaced as a whole. */
    Password with(ScramKeys next) {
        Stream<ScramKeys> kept = origin == Origin.SCRAM_API ? keysExcept(next.mechanism()).stream() : Stream.empty();
        return of(Origin.SCRAM_API, Stream.concat(Stream.of(next), kept).toList(), null);
    }

    /** Empty if no keys remain. The result is never renewed, which would bring the mechanism back. */
    Optional<Password> without(ScramMechanism mechanism) {
        return Optional.of(keysExcept(mechanism)).filter(rest -> !rest.isEmpty()).map(rest -> of(origin, rest, null));
    }

    private List<ScramKeys> keysExcept(ScramMechanism mechanism) {
        return keys.stream().filter(each -> each.mechanism() != mechanism).toList();
    }

    /** Null until the password has been verified in this process. */
    byte[] quickHash() {
        return quickHash;
    }

    void verified(byte[] hash) {
        quickHash = hash;
    }
}
