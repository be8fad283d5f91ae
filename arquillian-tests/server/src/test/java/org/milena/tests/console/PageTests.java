package org.milena.tests.console;

import java.util.LinkedHashMap;
import java.util.Map;

/** The list of browser tests, keyed by display name. */
public final class PageTests {

    /** One user scenario. It must not leave state behind that would affect another test. */
    @FunctionalInterface
    public interface PageTest {

        void run(Console console) throws Exception;
    }

    private PageTests() {
    }

    /** Returns the tests that run on every application server. They cover the login, a list page and a modification, among others. */
    public static Map<String, PageTest> smoke() {
        Map<String, PageTest> tests = new LinkedHashMap<>();
        tests.put("an anonymous user sees the front page, and logs in and out", LoginPages::anAnonymousUserLogsInAndOut);
        tests.put("frame: only the console's scripts run", FramePages::onlyTheConsolesScriptsRun);
        tests.put("frame: redirects and cookies work behind a TLS proxy", FramePages::worksBehindATlsProxy);
        tests.put("a topic is created, cloned and listed", TopicPages::aTopicIsCreatedClonedAndListed);
        tests.put("REST: a token gives access until it is revoked", RestApi::aTokenGivesAccessUntilRevoked);
        tests.put("share groups: REST has the operations of the pages", ShareGroupPages::restHasTheOperationsOfThePages);
        tests.put("share groups: REST has the unfinished records", ShareGroupPages::restHasTheUnfinishedRecords);
        tests.put("queues: REST searches and sorts them", QueuePages::restListsTheQueues);
        tests.put("dead letters: REST counts, replays and discards them", DeadLetterPages::restHasTheDeadLetters);
        tests.put("forms and query parameters keep non-ASCII text", NonAsciiText::formsKeepText);
        tests.put("non-ASCII and garbled credentials log in", NonAsciiText::credentialsLogIn);
        tests.put("REST: an expiring token creates no lasting credentials", RestApi::anExpiringTokenCreatesNoLastingCredentials);
        tests.put("REST: the application server does not publish the API's paths", RestApi::theServerPublishesNoApiPaths);
        tests.put("schemas: a message is produced and found with its schema", SchemaPages::aMessageIsProducedAndFoundWithItsSchema);
        tests.put("security: REST has the same operations", SecurityRestApi::hasTheOperationsOfThePages);
        return tests;
    }

    /** Returns the tests that CI runs: those of {@link #smoke}, those of access and of destructive actions, and a visit of every page. */
    public static Map<String, PageTest> essential() {
        Map<String, PageTest> tests = smoke();
        tests.put("login returns to the requested page", LoginPages::loginReturnsToTheRequestedPage);
        tests.put("frame: a form needs its session's token", FramePages::aFormNeedsItsSessionsToken);
        tests.put("frame: an open page is notified of a change", FramePages::anOpenPageIsNotified);
        tests.put("markup from Kafka clients is escaped", HostileNames::markupIsEscaped);
        tests.put("proxy login headers are UTF-8", NonAsciiText::proxyHeadersAreUtf8);
        tests.put("path traversal does not bypass the login", LoginPages::pathTraversalDoesNotBypassLogin);
        tests.put("REST: invalid requests are rejected with the cause", RestApi::invalidRequestsAreRejected);
        tests.put("REST: each operation requires its role", RestApi::eachOperationRequiresItsRole);
        tests.put("REST: an update keeps the user's omitted prefixes", RestApi::anUpdateKeepsOmittedPrefixes);
        tests.put("records and topics are deleted after confirmation", TopicPages::deletionsRequireConfirmation);
        tests.put("security: an ACL is added, checked and deleted", SecurityPages::anAclIsAddedCheckedAndDeleted);
        tests.put("security: a viewer gets only the client configuration", SecurityPages::aViewerGetsOnlyTheClientConfig);
        tests.put("transactions that block consumers are ended", TransactionPages::blockingTransactionsAreEnded);
        tests.put("every page shows JMS names, and its actions on the first screen", PageRules::holdWithFewQueues);
        return tests;
    }

    /** Returns all tests, including those of {@link #essential}. They run on only one of the application servers. */
    public static Map<String, PageTest> all() {
        Map<String, PageTest> tests = essential();
        tests.put("frame: times are in the browser's zone, which can be changed", FramePages::timesAreInTheBrowsersZone);
        tests.put("a topic config is changed after a preview, and reset", TopicPages::aConfigIsChangedAfterAPreview);
        tests.put("internal topics are hidden unless shown or searched for", TopicPages::internalTopicsAreHiddenUnlessShownOrSearchedFor);
        tests.put("internal groups are hidden, and their reset warns", InternalPages::ownNamesAreHiddenAndAResetWarns);
        tests.put("selected topics survive a refresh and are emptied where allowed", TopicPages::aSelectionSurvivesARefreshAndIsEmptiedWhereAllowed);
        tests.put("a message is found and resent", MessagePages::aMessageIsFoundAndResent);
        tests.put("messages are paged, with JSON fields as columns", MessagePages::messagesArePagedWithColumns);
        tests.put("a resent message keeps its bytes and partition", MessagePages::aResentMessageKeepsItsBytes);
        tests.put("new messages appear without a reload", MessagePages::newMessagesAppearLive);
        tests.put("schemas: a schema is checked, registered, compared and deleted", SchemaPages::aSchemaIsCheckedRegisteredComparedAndDeleted);
        tests.put("a user is created and deleted, and each change is audited", UserPages::aUserLifecycleIsAudited);
        tests.put("a broker config is changed and reset", BrokerPages::aConfigIsChangedAndReset);
        tests.put("an outdated client appears without a reload", BrokerPages::anOutdatedClientAppearsLive);
        tests.put("a single broker needs no reassignment, and cannot be drained", BrokerPages::aSingleBrokerNeedsNoReassignment);
        tests.put("the health page shows the checks and the requests", BrokerPages::healthPageShowsChecksAndRequests);
        tests.put("shared: the theme follows the system until one is chosen", SharedComponents::theThemeFollowsTheSystemUntilOneIsChosen);
        tests.put("shared: the menu fits a small screen", SharedComponents::theMenuFitsASmallScreen);
        tests.put("shared: a row opens its page, and the breadcrumb leads back", SharedComponents::aRowOpensItsPageAndTheBreadcrumbLeadsBack);
        tests.put("shared: a page warns while it cannot reach the server", SharedComponents::aPageWarnsWhileItCannotReachTheServer);
        tests.put("shared: a chart shows its values to mouse and keyboard", SharedComponents::aChartShowsItsValuesToMouseAndKeyboard);
        tests.put("REST: the reference page has commands to copy", RestApi::theReferenceHasCommandsToCopy);
        tests.put("the warning about records that were deleted unread links to the topic's retention",
                OverviewPages::missedRecordsLinkToRetention);
        tests.put("a count on the overview links to a list of that length", OverviewPages::aCountLinksToItsList);
        tests.put("a stuck group skips a record", GroupPages::aStuckGroupSkipsARecord);
        tests.put("a group is created, reset and deleted", GroupPages::aGroupIsCreatedResetAndDeleted);
        tests.put("Streams groups: tasks are shown with their owners and lag", StreamsGroupPages::tasksAreShownWithTheirOwnersAndLag);
        tests.put("listeners appear on both group pages and in REST", ListenerPages::reportsAppearOnBothGroupPagesAndInRest);
        tests.put("held records appear on both pages and in REST", RetentionPages::heldRecordsAndTheRefusalAppearOnBothPagesAndInRest);
        tests.put("the backup's page explains how to turn it on", BackupPages::thePageExplainsHowToTurnItOn);
        tests.put("a tiered topic shows its local and remote size", TieredStoragePages::aTieredTopicShowsItsLocalAndRemoteSize);
        tests.put("share groups: one is created, fails on a record, and is reset and deleted", ShareGroupPages::aShareGroupIsOperated);
        tests.put("share groups: unfinished records are listed, delivered and moved", ShareGroupPages::unfinishedRecordsAreBrowsed);
        tests.put("share groups: an acknowledgement in doubt is committed", ShareGroupPages::anAcknowledgementInDoubtIsCommitted);
        tests.put("JMS: destinations are created, listed and browsed by their JMS names", JmsPages::destinationsHaveTheirJmsNames);
        tests.put("queues: they are sorted, selected and changed together", QueuePages::queuesAreSortedAndChangedTogether);
        tests.put("Connect: the pages explain how to deploy it", ConnectPages::explainHowToAddConnect);
        tests.put("SQL: the pages explain how to deploy it", SqlPages::thePagesExplainHowToDeployIt);
        tests.put("a split transaction is listed", TransactionPages::aSplitTransactionIsListed);
        tests.put("a pending commit is shown with its branch", TransactionPages::aPendingCommitIsShownWithItsBranch);
        tests.put("dead letters are counted, searched, replayed and discarded", DeadLetterPages::deadLettersAreReplayedAndDiscarded);
        tests.put("a queue's records are moved and deleted", DeadLetterPages::aQueuesRecordsAreMovedAndDeleted);
        tests.put("security: a shadow denial warns before enforcing, and is granted", SecurityPages::aShadowDenialIsGranted);
        tests.put("security: a preset is previewed and applied", SecurityPages::aPresetIsPreviewedAndApplied);
        return tests;
    }
}
