package org.milena.tests.console;

import java.util.LinkedHashMap;
import java.util.Map;

/** What is tried in the browser, by name. */
public final class PageTests {

    /** One thing that a user does, and sees. Leaves nothing behind that would disturb another. */
    @FunctionalInterface
    public interface PageTest {

        void run(Console console) throws Exception;
    }

    private PageTests() {
    }

    /** On each server: a page with the login, one with a list, and a change. */
    public static Map<String, PageTest> smoke() {
        Map<String, PageTest> tests = new LinkedHashMap<>();
        tests.put("a stranger sees the front page, and logs in", LoginPages::aStrangerLogsIn);
        tests.put("frame: only the console's scripts run", FramePages::onlyTheConsolesScriptsRun);
        tests.put("frame: redirects and cookies work behind a TLS proxy", FramePages::worksBehindATlsProxy);
        tests.put("a topic is made and found", TopicPages::aTopicIsMadeAndFound);
        tests.put("REST: a job lives by its token", RestApi::aJobLivesByItsToken);
        tests.put("share groups: REST has the operations of the pages", ShareGroupPages::restHasTheOperationsOfThePages);
        tests.put("forms and query parameters keep non-ASCII text", NonAsciiText::formsKeepText);
        tests.put("non-ASCII and garbled credentials log in", NonAsciiText::credentialsLogIn);
        tests.put("REST: an expiring token creates no lasting credentials", RestApi::anExpiringTokenCreatesNoLastingCredentials);
        tests.put("REST: the server tells no paths to strangers", RestApi::theServerTellsNoPathsToStrangers);
        tests.put("schemas: a message is produced and found with its schema", SchemaPages::aMessageIsProducedAndFoundWithItsSchema);
        tests.put("security: REST has the same operations", SecurityRestApi::hasTheOperationsOfThePages);
        return tests;
    }

    /** On one server. */
    public static Map<String, PageTest> all() {
        Map<String, PageTest> tests = smoke();
        tests.put("a page asks for a login and then comes back", LoginPages::aPageAsksForALoginAndComesBack);
        tests.put("frame: a form needs its session's token", FramePages::aFormNeedsItsSessionsToken);
        tests.put("frame: an open page is notified of a change", FramePages::anOpenPageIsNotified);
        tests.put("frame: times are in the browser's zone, which can be changed", FramePages::timesAreInTheBrowsersZone);
        tests.put("a topic's setting is changed after a look at what follows", TopicPages::aSettingIsChangedAfterALook);
        tests.put("records and topics are deleted after a count and a name", TopicPages::recordsAreDeletedAfterACount);
        tests.put("selected topics survive a refresh and are emptied where allowed", TopicPages::aSelectionSurvivesARefreshAndIsEmptiedWhereAllowed);
        tests.put("what clients write stays text", HostileNames::staysText);
        tests.put("proxy login headers are UTF-8", NonAsciiText::proxyHeadersAreUtf8);
        tests.put("no page opens by a detour", LoginPages::noPageOpensByADetour);
        tests.put("a message is found and sent again", MessagePages::aMessageIsFoundAndSentAgain);
        tests.put("messages are paged, with JSON fields as columns", MessagePages::messagesArePagedWithColumns);
        tests.put("a resent message keeps its bytes and partition", MessagePages::aResentMessageKeepsItsBytes);
        tests.put("new messages appear by themselves", MessagePages::newMessagesAppearByThemselves);
        tests.put("schemas: a schema is checked, registered, compared and deleted", SchemaPages::aSchemaIsCheckedRegisteredComparedAndDeleted);
        tests.put("a user comes and goes, and the audit has it", UserPages::aUserComesAndGoes);
        tests.put("a broker's setting is changed, and taken back", BrokerPages::aSettingIsChangedAndTakenBack);
        tests.put("an old client is seen at once", BrokerPages::anOldClientIsSeenAtOnce);
        tests.put("a lone broker has nothing to move, and can't be emptied", BrokerPages::aLoneBrokerHasNothingToMove);
        tests.put("health shows what the broker does", BrokerPages::healthShowsWhatTheBrokerDoes);
        tests.put("shared: the theme follows the system until one is chosen", SharedComponents::theThemeFollowsTheSystemUntilOneIsChosen);
        tests.put("shared: a row opens its page, and the breadcrumb leads back", SharedComponents::aRowOpensItsPageAndTheBreadcrumbLeadsBack);
        tests.put("shared: a page warns while it cannot reach the server", SharedComponents::aPageWarnsWhileItCannotReachTheServer);
        tests.put("shared: a chart shows its values to mouse and keyboard", SharedComponents::aChartShowsItsValuesToMouseAndKeyboard);
        tests.put("REST: bad input is told with what is right", RestApi::badInputIsToldWithWhatIsRight);
        tests.put("REST: each role may do what it says", RestApi::eachRoleMayDoWhatItSays);
        tests.put("REST: omitted limits of a user stay", RestApi::omittedLimitsStay);
        tests.put("REST: the page has commands to copy", RestApi::thePageHasCommandsToCopy);
        tests.put("records that vanish too early lead to the topic's retention",
                OverviewPages::recordsThatVanishTooEarlyLeadToTheTopicsRetention);
        tests.put("a stuck group is moved on", GroupPages::aStuckGroupIsMovedOn);
        tests.put("a group is made, moved and deleted", GroupPages::aGroupIsMadeMovedAndDeleted);
        tests.put("listeners appear on both group pages and in REST", ListenerPages::reportsAppearOnBothGroupPagesAndInRest);
        tests.put("share groups: one is created, fails on a record, and is reset and deleted", ShareGroupPages::aShareGroupIsOperated);
        tests.put("share groups: an acknowledgement in doubt is committed", ShareGroupPages::anAcknowledgementInDoubtIsCommitted);
        tests.put("Connect: the pages explain how to deploy it", ConnectPages::explainHowToAddConnect);
        tests.put("SQL: the pages explain how to deploy it", SqlPages::thePagesExplainHowToDeployIt);
        tests.put("what holds readers back is ended", TransactionPages::whatHoldsReadersBackIsEnded);
        tests.put("dead letters are sent again", TransactionPages::deadLettersAreSentAgain);
        tests.put("security: an ACL is added, checked and deleted", SecurityPages::anAclIsAddedCheckedAndDeleted);
        tests.put("security: a shadow denial warns before enforcing, and is granted", SecurityPages::aShadowDenialIsGranted);
        tests.put("security: a preset is previewed and applied", SecurityPages::aPresetIsPreviewedAndApplied);
        tests.put("security: a viewer gets only the client configuration", SecurityPages::aViewerGetsOnlyTheClientConfig);
        return tests;
    }
}
