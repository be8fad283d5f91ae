package org.milena.persistence;

import jakarta.persistence.EntityManager;
import jakarta.persistence.criteria.CriteriaBuilder;
import jakarta.persistence.criteria.CriteriaDelete;
import jakarta.persistence.criteria.CriteriaQuery;
import jakarta.persistence.criteria.Predicate;
import jakarta.persistence.criteria.Root;
import java.util.List;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/** The statements that every broker runs. They do without the query language, whose parser takes a quarter of a second to load. */
final class Rows {

    private Rows() {
    }

    static <T> Stream<T> of(Class<T> entity, EntityManager entities) {
        CriteriaQuery<T> query = entities.getCriteriaBuilder().createQuery(entity);
        query.select(query.from(entity));
        return entities.createQuery(query).getResultList().stream();
    }

    static <T> List<T> where(Class<T> entity, EntityManager entities, BiFunction<CriteriaBuilder, Root<T>, Predicate> condition) {
        CriteriaBuilder builder = entities.getCriteriaBuilder();
        CriteriaQuery<T> query = builder.createQuery(entity);
        Root<T> row = query.from(entity);
        return entities.createQuery(query.select(row).where(condition.apply(builder, row))).getResultList();
    }

    static <T> void delete(Class<T> entity, EntityManager entities, BiFunction<CriteriaBuilder, Root<T>, Predicate> condition) {
        CriteriaBuilder builder = entities.getCriteriaBuilder();
        CriteriaDelete<T> delete = builder.createCriteriaDelete(entity);
        entities.createQuery(delete.where(condition.apply(builder, delete.from(entity)))).executeUpdate();
    }
}
