package org.milena.web.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.api.BackupReport;
import org.milena.broker.api.BrokerStatus;
import org.milena.broker.api.CheckNames;
import org.milena.broker.api.TopicRestores;
import org.milena.broker.api.access.Role;
import org.milena.broker.api.access.User;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.RecordOperations.NewRecord;
import org.milena.broker.api.operation.TopicOperations;
import org.milena.broker.api.operation.TopicOperations.NewTopic;
import org.milena.broker.config.BackupKeys;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.broker.testing.FaultyBucket;
import org.milena.broker.testing.Tiering;
import org.milena.testing.Wait;
import org.milena.web.FacesRequest;
import org.milena.web.PageBeans;
import org.milena.web.overview.Attention;
import org.milena.web.page.Await;
import org.milena.web.page.Notices;
import org.milena.web.rest.BackupResource;
import org.milena.web.rest.view.BackupView;
import org.milena.web.rest.view.HeldTopicView;
import org.milena.web.rest.view.ReleaseInput;
import org.milena.web.topics.BulkJob.Status;

/** A broker's real backup in the console, the REST API and the readiness check. */
@ExtendWith(FacesRequest.Extension.class)
class BackupPageTest {

    private static final Caller ANNA = new Caller("anna", Caller.Origin.CONSOLE, null);
    private static final User VIEWER = new User("viewer", Role.VIEWER, List.of(), List.of(), false);
    private static final User LIMITED = new User("shop", Role.OPERATOR, List.of("shop."), List.of("shop."), false);

    @TempDir
    Path directory;
    private EmbeddedBroker broker;

    @BeforeEach
    void start() {
        broker = EmbeddedBroker.start(directory.resolve("data"), new InMemoryMetadataStore(),
                Tiering.brokerConfigs(directory.resolve("bucket"), BackupKeys.INTERVAL_MS, "100", "milena.segment.cache.bytes", "0"));
        List.of(VIEWER, LIMITED).forEach(user -> broker.broker().access().users().save(ANNA, user));
    }

    @AfterEach
    void stop() {
        broker.close();
    }

    private PageBeans page(User user) {
        return new PageBeans(broker.broker(), "/milena/backup", user, Locale.ENGLISH);
    }

    private BackupView rest(User user) {
        return page(user).get(BackupResource.class).describe();
    }

    @Test
    void aViewerSeesTheNewestPointAndTheRestorableTime() {
        Await.result(broker.broker().operations().topics().create(ANNA, new NewTopic("orders", 3, 1, Map.of())));

        BackupView view = Wait.forValue("a point with the topic", () -> rest(VIEWER),
                found -> found.restorableFrom().isPresent() && found.newest().orElseThrow().partitions() == 3);

        assertThat(view.state()).isEqualTo(BackupReport.State.CURRENT);
        assertThat(view.intervalMs()).hasValue(100L);
        assertThat(view.newest().orElseThrow().topics()).isEqualTo(1);
        assertThat(view.restorableFrom().orElseThrow()).isBeforeOrEqualTo(view.newest().orElseThrow().time());
        assertThat(view.restoredFrom()).isEmpty();
    }

    private TopicRestorePage restorePage(String url) {
        TopicRestorePage page = new PageBeans(broker.broker(), url).with(Notices.class, new Notices() {
            @Override
            public void addAndRedirect(String text, String target) {
                add(text);
            }
        }).get(TopicRestorePage.class);
        page.load();
        return page;
    }

    @Test
    void aDeletedTopicIsFoundThroughItsDeletionAndRestored() {
        TopicOperations topics = broker.broker().operations().topics();
        List.of("bills", "orders").forEach(name -> Await.result(topics.create(ANNA, new NewTopic(name, 2, 1, Map.of()))));
        TopicRestorePage before = Wait.forValue("a point with both topics", () -> restorePage("/milena/topic-restore"),
                page -> page.getTotal() == 2 && rest(VIEWER).restorableFrom().isPresent());
        assertThat(restorePage(before.url(before.getRows().get(0))).getName()).isEqualTo("bills-restored");

        Await.result(topics.delete(ANNA, "orders"));
        TopicRestorePage newest = Wait.forValue("a point without the topic", () -> restorePage("/milena/topic-restore"),
                page -> page.getTotal() == 1 && !page.getDeletions().isEmpty());
        assertThat(restorePage("/milena/topic-restore?at=" + before.getPoint().time()).getRows()).extracting(TopicRestores.Topic::name)
                .containsExactly("orders", "bills");
        TopicRestorePage found = restorePage(newest.urlBefore(newest.getDeletions().get(0)));
        while (found.getTotal() == 0) {
            found = restorePage(found.getPreviousUrl());
        }
        restorePage(found.url(found.getRows().get(0))).start();

        Wait.until("the restore is complete", () -> page(VIEWER).get(BackupPage.class).getJobs().isEmpty());
        assertThat(Await.result(topics.describe(ANNA, "orders")).partitions()).hasSize(2);
    }

    @Test
    void aWrongTimeOrTopicRestoresNothing() {
        assertThat(restorePage("/milena/topic-restore?at=noon").getProblem()).contains("is not a time");
        assertThat(restorePage("/milena/topic-restore?at=2001-01-01").getProblem()).contains("point");
        assertThatThrownBy(restorePage("/milena/topic-restore?topic=unknown")::start).hasMessageContaining("has no topic unknown");
        assertThatThrownBy(page(LIMITED).get(TopicRestorePage.class)::load).hasMessageContaining("administrator");
    }

    @Test
    void heldTopicsArePreviewedAndReleasedWithinTheRightsOfTheUser() {
        TopicOperations topics = broker.broker().operations().topics();
        Map.of("shop.old", "delete", "shop.state", "compact", "bills", "delete").forEach((name, policy) -> Await.result(topics.create(ANNA,
                new NewTopic(name, 1, 1, Map.of("milena.cleanup.held", "true", "cleanup.policy", policy)))));
        NewRecord old = new NewRecord(0, Instant.now().minus(Duration.ofDays(8)), null, new byte[1], List.of());
        Await.result(broker.broker().operations().records().send(ANNA, "shop.old", old));

        List<HeldTopicView> preview = page(LIMITED).get(BackupResource.class).held().items();
        assertThat(preview).extracting(HeldTopicView::topic).containsExactly("shop.old", "shop.state");
        assertThat(preview.get(0).detail()).contains("Messages older than 7 d: about 1.");
        assertThat(preview.get(1).detail()).contains("Compaction will remove");

        ReleaseInput all = new ReleaseInput(List.of("bills", "shop.old", "shop.state", "shop.unknown"));
        assertThat(page(VIEWER).get(BackupResource.class).release(all).items()).extracting(HeldTopicView::status).containsOnly(Status.SKIPPED);
        assertThat(page(LIMITED).get(BackupResource.class).release(all).items()).extracting(HeldTopicView::status)
                .containsExactly(Status.SKIPPED, Status.DONE, Status.DONE, Status.SKIPPED);
        assertThat(page(VIEWER).get(BackupPage.class).getReport().heldTopics()).containsExactly("bills");
    }

    @Test
    void theClusterProvesItsFirstPointRestorable() {
        Wait.until("a verified point", () -> rest(VIEWER).verification().orElseThrow().point().isPresent());
        assertThat(rest(VIEWER).verification().orElseThrow().damage()).isEmpty();
    }

    @Test
    void aLimitedUserDoesNotSeeTheCauseOfAFailure() {
        broker.bucket().failAll();

        Wait.until("the cause is reported", () -> rest(VIEWER).problem().orElse("").contains(FaultyBucket.FAILURE));

        assertThat(rest(LIMITED).problem()).isEmpty();
    }

    @Test
    void aFencedClusterIsNotReadyAndIsListedOnce() throws Exception {
        BrokerStatus status = new BrokerStatus();
        broker.broker().report().register(status);
        assertThat(status.readiness().get(CheckNames.BACKUP).up()).isTrue();

        Path generation = directory.resolve("bucket").resolve(broker.broker().metadata().image().clusterId()).resolve("backup/generation/1");
        Files.writeString(Files.createDirectories(generation).resolve("fence"), "\n");
        Wait.until("the cluster is fenced", () -> page(LIMITED).get(BackupPage.class).isFenced());

        assertThat(status.readiness().get(CheckNames.BACKUP).up()).isFalse();
        assertThat(page(VIEWER).get(Attention.class).getPoints()).filteredOn(Attention.Point::severe).extracting(Attention.Point::page)
                .containsExactly("/milena/backup");
    }
}
