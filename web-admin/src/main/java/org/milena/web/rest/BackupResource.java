package org.milena.web.rest;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import org.milena.web.backup.BackupPage;
import org.milena.web.rest.view.BackupView;

/** The cluster's recovery points. */
@Path("backup")
@RequestScoped
@Produces(MediaType.APPLICATION_JSON)
public class BackupResource {

    @Inject
    private BackupPage backup;

    @GET
    public BackupView describe() {
        return BackupView.of(backup.getReport());
    }
}
