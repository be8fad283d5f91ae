package org.milena.sql.store;

import java.io.IOException;
import org.milena.sql.store.Candidate.Term;

/**
 * Moves this server between its three roles: it stays out of the election while it cannot run the queries, stands by as a member of the group, or is
 * the active server. The store's thread makes all calls.
 */
final class Candidacy implements AutoCloseable {

    private final StoreClients clients;
    private final Candidate candidate;
    private Election election;
    private Term term;

    Candidacy(StoreClients clients, Candidate candidate) {
        this.clients = clients;
        this.candidate = candidate;
    }

    void advance(StoreState state) throws IOException {
        if (!candidate.isEligible(state) || election == null && state.all().isEmpty()) {
            close();
            return;
        }
        if (term != null && term.hasEnded()) {
            close(); // The assignment may be outdated. Joining again keeps this server from fencing its successor.
        }
        if (election == null) {
            election = new Election(clients.newMember(candidate.serverId()));
        }
        if (!election.isElected()) {
            endTerm();
        } else if (term == null) {
            StatusWriter writer = new StatusWriter(clients.newFencedProducer());
            try {
                term = candidate.begin(writer);
            } catch (IOException | RuntimeException e) {
                writer.close();
                throw e;
            }
        }
    }

    private void endTerm() {
        Term ending = term;
        term = null;
        if (ending != null) {
            ending.close();
        }
    }

    @Override
    public void close() {
        Election leaving = election;
        election = null;
        try (leaving) {
            endTerm();
        }
    }
}
