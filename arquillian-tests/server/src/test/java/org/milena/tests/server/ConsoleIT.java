package org.milena.tests.server;

import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.milena.testing.LongRun;
import org.milena.testing.SecondTier;
import org.milena.testing.Seeds;
import org.milena.testing.oidc.MockOidcProvider;
import org.milena.testing.server.AppServer;
import org.milena.tests.console.Console;
import org.milena.tests.console.OidcPages;
import org.milena.tests.console.PageRules;
import org.milena.tests.console.PageTests;

/** Runs the console's browser tests: on WildFly the essential ones, or all with -Plong, and on Payara the smoke tests. */
@SecondTier
@Order(Servers.BEFORE_SERVICES)
class ConsoleIT {

    private static Console console;

    @BeforeAll
    static void openTheBrowser() throws Exception {
        Console.requireChromium();
        AppServer server = Servers.SHARED.withMilena();
        console = new Console(server.url() + "/milena", server.bootstrap(), Servers.ADMIN_PASSWORD);
    }

    @AfterAll
    static void closeTheBrowser() {
        if (console != null) {
            console.close();
        }
    }

    @Test
    void singleSignOn() throws Exception {
        try (MockOidcProvider provider = MockOidcProvider.start(Servers.OIDC_PORT)) {
            OidcPages.logsInAndOut(console, OidcPages.MOCK_FORM);
            OidcPages.refusesAUserWithoutARole(console, OidcPages.MOCK_FORM);
            OidcPages.namesMissingClaims(console);
            OidcPages.bindsUsersToSubjects(console);
        }
        OidcPages.passwordsWorkWhileTheProviderIsDown(console);
    }

    @Test
    @LongRun
    void everyPageKeepsTheRulesWithManyQueues() throws Exception {
        PageRules.holdWithManyQueues(console);
    }

    @TestFactory
    Stream<DynamicTest> pages() {
        return selected().entrySet().stream().map(test -> DynamicTest.dynamicTest(test.getKey(), () -> test.getValue().run(console)));
    }

    private static Map<String, PageTests.PageTest> selected() {
        if (!AppServer.isWildFly()) {
            return PageTests.smoke();
        }
        return Seeds.isLongRun() ? PageTests.all() : PageTests.essential();
    }
}
