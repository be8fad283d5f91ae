package org.milena.web.transactions;

import jakarta.annotation.PostConstruct;
import jakarta.ejb.EJB;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.milena.broker.api.operation.GroupOperations;
import org.milena.broker.api.operation.ListQuery;
import org.milena.broker.api.operation.RecordOperations;
import org.milena.broker.api.operation.TopicOperations;
import org.milena.broker.api.operation.TopicOperations.Reader;
import org.milena.broker.api.operation.TopicOperations.TopicOverview;
import org.milena.broker.api.operation.TopicQuery;
import org.milena.web.login.CurrentUser;
import org.milena.web.page.Await;
import org.milena.web.page.CurrentUrl;
import org.milena.web.page.InputException;
import org.milena.web.page.ListParameters;
import org.milena.web.page.Texts;
import org.omnifaces.util.Faces;

/**
 * The page that lists the records of one dead-letter topic with the cause of each failure, and replays them (produces them to their original topics).
 */
@Named
@RequestScoped
public class DeadLetterPage {

    private static final String TEXTS = "Transactions";
    /** How long a request waits for the replay. A small replay finishes in this time, so the next page already shows its records as replayed. */
    private static final long REPLAY_WAIT_MS = 1_500;

    @EJB
    private TopicOperations topics;

    @EJB
    private RecordOperations records;

    @EJB
    private GroupOperations groups;

    @Inject
    private CurrentUser me;

    @Inject
    private ListParameters parameters;

    @Inject
    private Replays replays;

    private DeadLetterReader reader;
    private String name;
    private boolean includeReplayed;
    /** The cursor of the page to show; "" for the first page. See {@link DeadLetterReader}. */
    private String cursor;
    private DeadLetterReader.LetterPage page;

    /**
     * A notice about the other consumer groups that will also receive the replayed records.
     *
     * @param alone whether there are no such groups
     */
    public record OtherGroupsNotice(boolean alone, String sentence) {
    }

    /** Reads the parameters from the URL, which the forms preserve. View parameters would be set too late: after Faces has evaluated the forms. */
    @PostConstruct
    void readRequest() {
        reader = new DeadLetterReader(topics, records, groups);
        name = parameter("name").strip();
        includeReplayed = parameter("all").equals("true");
        cursor = parameter("from");
    }

    private static String parameter(String name) {
        String value = Faces.getRequestParameter(name);
        return value == null ? "" : value;
    }

    public void load() {
        if (name.isEmpty()) {
            throw new InputException(Texts.of(TEXTS, "letters.topic.missing"));
        }
        page = reader.read(me.caller(), name, includeReplayed, cursor, parameters.getSize());
    }

    private DeadLetterReader.LetterPage page() {
        if (page == null) {
            load();
        }
        return page;
    }

    public List<DeadLetter> getLetters() {
        return page().letters();
    }

    /** Returns the cursor of the next page, or null on the last page. */
    public String getNext() {
        return page().next();
    }

    /** Returns the number of partitions whose dead letters are missing from the page because they have no leader. */
    public int getUnavailable() {
        return page().unavailable();
    }

    /** Returns the running or latest replay of this topic, or null if there is none. */
    public Replay getReplay() {
        return replays.latest(name);
    }

    /** Returns a notice about other consumer groups for each original topic of the dead letters on this page. */
    public List<OtherGroupsNotice> getReaders() {
        return getLetters().stream().map(DeadLetter::topic).filter(Objects::nonNull).distinct().map(this::otherGroupsNotice).filter(Objects::nonNull)
                .toList();
    }

    /** Returns the notice for one original topic, or null if the topic no longer exists or the user may not see it. */
    private OtherGroupsNotice otherGroupsNotice(String topic) {
        TopicQuery query = new TopicQuery(new ListQuery(topic, 0, ListQuery.MAX_SIZE), TopicQuery.Order.NAME, /* descending */ false,
                /* internal */ true);
        TopicOverview found = Await.result(topics.overview(me.caller(), query, me.limits())).entries().stream()
                .filter(candidate -> candidate.name().equals(topic)).findFirst().orElse(null);
        if (found == null) {
            return null;
        }
        Set<String> failedGroups = getLetters().stream().filter(letter -> topic.equals(letter.topic())).map(DeadLetter::group)
                .collect(Collectors.toSet());
        List<String> others = found.readers().stream().map(Reader::group).filter(group -> !failedGroups.contains(group)).sorted().toList();
        int unlistedGroups = found.readerCount() - found.readers().size();
        String noOthersKey = me.isLimited() ? "replay.alone.limited" : "replay.alone";
        return others.isEmpty() && unlistedGroups == 0 ? new OtherGroupsNotice(true, Texts.of(TEXTS, noOthersKey, topic))
                : new OtherGroupsNotice(false, Texts.of(TEXTS, "replay.others", topic, String.join(", ", others))
                        + (unlistedGroups == 0 ? "" : " " + Texts.of(TEXTS, "replay.more", unlistedGroups)));
    }

    /** Replays the dead letters that the user has selected. */
    public void replayChosen() {
        String[] selected = Faces.getRequestParameterValues("letter");
        List<Replay.Location> locations = new ArrayList<>();
        for (String location : selected == null ? new String[0] : selected) {
            if (location.matches("\\d{1,7}:\\d{1,18}")) {
                locations.add(new Replay.Location(Integer.parseInt(location.split(":")[0]), Long.parseLong(location.split(":")[1])));
            }
        }
        if (locations.isEmpty()) {
            throw new InputException(Texts.of(TEXTS, "replay.none"));
        }
        replay(locations);
    }

    public void replayAll() {
        replay(null); // null selects all dead letters that have not been replayed yet
    }

    private void replay(List<Replay.Location> locations) {
        replays.start(me.caller(), name, locations).await(REPLAY_WAIT_MS);
        Faces.redirect(CurrentUrl.of("dead-letter-topic", "name", name));
    }

    /** Stops the topic's running replay, if there is one, and reloads the page. */
    public void stop() {
        Replay replay = replays.latest(name);
        if (replay != null) {
            replay.stop();
            replay.await(REPLAY_WAIT_MS);
        }
        Faces.redirect(CurrentUrl.of("dead-letter-topic", "name", name));
    }

    /** Returns the name of the dead-letter topic. */
    public String getName() {
        return name;
    }

    /** Whether the list includes dead letters that have already been replayed. */
    public boolean isAll() {
        return includeReplayed;
    }
}
