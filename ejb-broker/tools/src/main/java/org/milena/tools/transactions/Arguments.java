package org.milena.tools.transactions;

import static org.milena.tools.common.CommandLine.check;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.milena.client.security.SecurityConfig;
import org.milena.tools.common.CommandLine;
import org.milena.tools.common.HostPort;
import org.milena.tools.common.ToolException;

/**
 * What the operator has typed.
 *
 * @param bootstrap       brokers to ask; the first that can be reached
 * @param xid             in small letters; null: of any
 * @param resourceManager null: of any
 * @param transactionalId null: of any
 * @param confirmed       without being asked
 * @param timeoutMs       how long to ask again while brokers say that they can't say yet
 * @param security        from {@code --command-config}
 */
record Arguments(Command command, List<HostPort> bootstrap, String xid, String resourceManager, String transactionalId, boolean confirmed,
                 int timeoutMs, SecurityConfig security) {

    enum Command {
        HELP, LIST, DESCRIBE, COMMIT, ROLLBACK, FORGET;

        String word() {
            return name().toLowerCase(Locale.ROOT);
        }

        boolean changesSomething() {
            return this == COMMIT || this == ROLLBACK || this == FORGET;
        }
    }

    static final String USAGE = """
            Usage: java -jar milena-transactions.jar --bootstrap-server HOST:PORT[,HOST:PORT...] COMMAND [OPTIONS]

            Lists XA branches that wait for their transaction manager, and completes them if that transaction manager is permanently lost.

            list       lists the branches in a table; with --resource-manager, only its branches
            describe   shows the details of all branches, or of those that the options select
            commit     commits a branch that is in doubt, without its transaction manager (a heuristic decision)
            rollback   rolls back such a branch (a heuristic decision)
            forget     deletes the record of a heuristic decision, as its transaction manager normally would

            --command-config FILE    a Kafka client's properties file with security.protocol, ssl.* and sasl.*
            --xid XID                the branch, as list and the broker's log show it: format:global id:qualifier, in hexadecimal digits
            --resource-manager NAME  only branches of this resource manager
            --transactional-id ID    only the branch of this transactional id
            --yes                    skips the confirmation of commit, rollback and forget
            --timeout-ms MS          how long to retry while a coordinator is unavailable (default: 30000)
            --help                   prints this help

            Exit code: 0 on success, 1 on failure.""";

    private static final Pattern XID = Pattern.compile("-?\\d{1,10}:([0-9a-f]{2}){1,64}:([0-9a-f]{2}){0,64}");

    /** @throws ToolException they can't be meant */
    static Arguments parse(String... args) throws ToolException {
        CommandLine line = CommandLine.parse(Set.of("--xid", "--resource-manager", "--transactional-id"), args);
        if (line.wantsHelp()) {
            return new Arguments(Command.HELP, List.of(), null, null, null, false, 0, null);
        }
        List<String> words = line.words();
        Map<String, String> options = line.options();
        check(words.size() == 1, words.isEmpty() ? "A command is missing" : "Expected one command, but got: " + String.join(" ", words));
        Command command = command(words.get(0));
        List<HostPort> bootstrap = line.bootstrap();
        String xid = options.get("--xid");
        if (xid != null) {
            xid = xid.toLowerCase(Locale.ROOT);
            check(XID.matcher(xid).matches(), "\"" + options.get("--xid") + "\" is not a valid Xid. Expected format:global id:qualifier, such as "
                    + "131077:0102:03");
        }
        check(xid != null || !command.changesSomething(), command.word() + " needs --xid");
        return new Arguments(command, bootstrap, xid, options.get("--resource-manager"),
                options.get("--transactional-id"), line.isConfirmed(), line.timeoutMs(), line.security());
    }

    private static Command command(String word) throws ToolException {
        for (Command each : Command.values()) {
            if (each.word().equals(word)) {
                return each;
            }
        }
        throw ToolException.usage("Unknown command " + word);
    }
}
