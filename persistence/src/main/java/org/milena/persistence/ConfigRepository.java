package org.milena.persistence;

import jakarta.persistence.EntityManager;
import java.util.Collection;
import java.util.List;
import java.util.Map;

/** Configs of topics, brokers and groups, within the transaction of the entity manager. */
public record ConfigRepository(EntityManager entities) {

    public List<Config> configs() {
        return Rows.of(Config.class, entities).toList();
    }

    /** Returns the configs of all resources of one type. */
    public List<Config> configs(String type) {
        return Rows.where(Config.class, entities, (is, row) -> is.equal(row.get("id").get("type"), type));
    }

    /** Of these resources of one type. */
    public List<Config> configs(String type, Collection<String> names) {
        return Rows.where(Config.class, entities,
            (is, row) -> is.and(is.equal(row.get("id").get("type"), type), row.get("id").get("name").in(names)));
    }

    /** Null: it is not set. */
    public String value(String type, String name, String key) {
        Config stored = entities.find(Config.class, new Config.Key(type, name, key));
        return stored == null ? null : stored.getValue();
    }

    /** Sets keys, and removes those whose value is null. */
    public void alter(String type, String name, Map<String, String> changes) {
        changes.forEach((key, value) -> {
            Config.Key id = new Config.Key(type, name, key);
            Config stored = entities.find(Config.class, id);
            if (value == null) {
                if (stored != null) {
                    entities.remove(stored);
                }
            } else if (stored == null) {
                entities.persist(new Config(id, value));
            } else {
                stored.setValue(value);
            }
        });
    }

    public void deleteAll(String type, String name) {
        Rows.delete(Config.class, entities,
            (is, row) -> is.and(is.equal(row.get("id").get("type"), type), is.equal(row.get("id").get("name"), name)));
    }
}
