package org.milena.web.migration;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;

/** The migrations that have been started and not removed. */
@Named
@RequestScoped
public class MigrationList {

    @Inject
    private Migrations migrations;

    private List<Migration> rows = List.of();

    public void load() {
        if (isDeployed()) {
            rows = migrations.list();
        }
    }

    public boolean isDeployed() {
        return migrations.isDeployed();
    }

    public List<Migration> getRows() {
        return rows;
    }
}
