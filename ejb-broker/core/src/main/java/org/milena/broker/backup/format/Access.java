package org.milena.broker.backup.format;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.milena.broker.access.AccessStore;
import org.milena.broker.access.AccessStore.Binding;
import org.milena.broker.access.AccessStore.StoredToken;
import org.milena.broker.access.AccessStore.StoredUser;
import org.milena.broker.api.access.OidcIdentity;
import org.milena.broker.api.access.Role;
import org.milena.broker.api.access.User;
import org.milena.broker.api.access.Users.Token;

/** The content of an {@link AccessStore}, without its audit trail and without the times at which tokens were last used. */
public record Access(List<StoredUser> users, List<StoredToken> tokens, Map<String, String> secrets) {

    /** Blocks. */
    public static Access of(AccessStore store) {
        List<StoredUser> users = store.users().stream().sorted(Comparator.comparing(each -> each.user().name())).toList();
        Set<String> names = users.stream().map(each -> each.user().name()).collect(Collectors.toSet());
        List<StoredToken> tokens = store.tokens().stream().filter(each -> names.contains(each.user())).map(Access::unused)
                .sorted(Comparator.comparing(StoredToken::hash)).toList();
        return new Access(users, tokens, store.secrets(""));
    }

    private static StoredToken unused(StoredToken stored) {
        Token token = stored.token();
        return new StoredToken(stored.user(), stored.hash(), new Token(token.name(), token.createdAt(), token.expiresAt(), null));
    }

    public Access withSecrets(Map<String, String> current) {
        return new Access(users, tokens, current);
    }

    /** Blocks. It can be repeated after an interruption. */
    public void addTo(AccessStore store) {
        users.forEach(store::save);
        Set<String> present = store.tokens().stream().map(StoredToken::hash).collect(Collectors.toSet());
        tokens.stream().filter(token -> !present.contains(token.hash())).forEach(store::addToken);
        secrets.forEach((name, value) -> store.updateSecret(name, stored -> value));
    }

    void write(Encoder out) {
        out.list(users, stored -> {
            User user = stored.user();
            out.text(user.name());
            write(out, user.role());
            out.list(user.topics(), out::text).list(user.groups(), out::text).flag(user.company()).nullable(stored.legacyPasswordHash(), out::text);
            write(out, stored.passwordChangedAt());
            out.number(stored.id()).flag(stored.linked()).nullable(stored.scramKeys(), out::text);
            out.nullable(stored.binding(),
                    binding -> write(out.text(binding.identity().issuer()).text(binding.identity().subject()), binding.tokenCeiling()));
        });
        out.list(tokens, stored -> {
            write(out.text(stored.user()).text(stored.hash()).text(stored.token().name()), stored.token().createdAt());
            write(out, stored.token().expiresAt());
        });
        out.map(secrets, out::text, out::text);
    }

    private static void write(Encoder out, Role role) {
        out.nullable(role, present -> out.text(present.name()));
    }

    private static void write(Encoder out, Instant time) {
        out.nullable(time, present -> out.number(present.getEpochSecond()).number(present.getNano()));
    }

    static Access read(Decoder in) {
        List<StoredUser> users = in.list(() -> readUser(in));
        List<StoredToken> tokens = in.list(() -> readToken(in));
        Map<String, String> secrets = in.map(in::text, in::text);
        return new Access(users, tokens, secrets);
    }

    private static StoredUser readUser(Decoder in) {
        String name = in.text();
        Role role = readRole(in);
        List<String> topics = in.list(in::text);
        List<String> groups = in.list(in::text);
        boolean isCompany = in.flag();
        String legacyPasswordHash = in.nullable(in::text);
        Instant passwordChangedAt = readTime(in);
        long id = in.number();
        boolean isLinked = in.flag();
        String scramKeys = in.nullable(in::text);
        Binding binding = in.nullable(() -> readBinding(in));
        return new StoredUser(new User(name, role, topics, groups, isCompany), legacyPasswordHash, passwordChangedAt, id, isLinked, scramKeys,
                binding);
    }

    private static Binding readBinding(Decoder in) {
        String issuer = in.text();
        String subject = in.text();
        Role tokenCeiling = readRole(in);
        return new Binding(new OidcIdentity(issuer, subject), tokenCeiling);
    }

    private static StoredToken readToken(Decoder in) {
        String user = in.text();
        String hash = in.text();
        String name = in.text();
        Instant createdAt = readTime(in);
        Instant expiresAt = readTime(in);
        return new StoredToken(user, hash, new Token(name, createdAt, expiresAt, null));
    }

    private static Role readRole(Decoder in) {
        return in.nullable(() -> Role.valueOf(in.text()));
    }

    private static Instant readTime(Decoder in) {
        return in.nullable(() -> {
            long seconds = in.number();
            long nanos = in.number();
            return Instant.ofEpochSecond(seconds, nanos);
        });
    }

    /** Omits the credentials. */
    @Override
    public String toString() {
        return "Access of " + users.size() + " users";
    }
}
