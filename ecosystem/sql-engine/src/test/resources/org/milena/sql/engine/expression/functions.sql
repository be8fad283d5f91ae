SET TIME ZONE 'UTC';
CREATE EXTENSION pgcrypto;
CREATE TYPE pair AS (n INT, s TEXT COLLATE "C");
CREATE FUNCTION attempt(value ANYELEMENT, type TEXT) RETURNS JSON LANGUAGE plpgsql AS $$ DECLARE result JSON; BEGIN
    EXECUTE format('SELECT to_json($1::%s)', type) INTO result USING value;
    RETURN result;
EXCEPTION WHEN data_exception THEN RETURN NULL; END $$;
CREATE FUNCTION json_kind(document TEXT) RETURNS TEXT LANGUAGE sql AS $$ SELECT coalesce(json_typeof(attempt(document, 'JSON')), 'invalid') $$;
-- The elements of an array with their positions.
CREATE FUNCTION elements(items ANYARRAY) RETURNS TABLE (e ANYELEMENT, i BIGINT) LANGUAGE sql AS $$ SELECT * FROM unnest(items) WITH ORDINALITY $$;
CREATE FUNCTION distinct_elements(items ANYARRAY) RETURNS ANYARRAY LANGUAGE sql STRICT AS $$
    SELECT ARRAY(SELECT e FROM elements(items) GROUP BY e ORDER BY min(i)) $$;
-- The elements of the first array, whose n-th occurrence has or lacks an n-th occurrence in the second.
CREATE FUNCTION matched(items ANYCOMPATIBLEARRAY, others ANYCOMPATIBLEARRAY, wanted BOOLEAN) RETURNS ANYCOMPATIBLEARRAY LANGUAGE sql STRICT AS $$
    SELECT ARRAY(SELECT e FROM (SELECT e, i, row_number() OVER (PARTITION BY e ORDER BY i) AS n FROM elements(items)) numbered
                 WHERE (n <= cardinality(array_positions(others, e))) = wanted ORDER BY i) $$;
CREATE FUNCTION url_part(url TEXT, part INT) RETURNS TEXT LANGUAGE sql AS $$
    SELECT (regexp_match(url, '^(\w+)://([^:/]*)(?::\d+)?([^?#]*)(?:\?([^#]*))?(?:#(.*))?$'))[part] $$;
CREATE FUNCTION url_encode(value TEXT) RETURNS TEXT LANGUAGE sql STRICT AS $$
    SELECT coalesce(string_agg(CASE WHEN e ~ '[A-Za-z0-9.*_-]' THEN e WHEN e = ' ' THEN '+'
        ELSE upper(regexp_replace(encode(convert_to(e, 'UTF8'), 'hex'), '(..)', '%\1', 'g')) END, '' ORDER BY i), '')
    FROM elements(string_to_array(value, NULL)) $$;
CREATE FUNCTION url_decode(value TEXT) RETURNS TEXT LANGUAGE sql STRICT AS $$
    SELECT convert_from(coalesce(string_agg(CASE WHEN length(m[1]) = 3 THEN decode(substr(m[1], 2), 'hex')
        ELSE convert_to(translate(m[1], '+', ' '), 'UTF8') END, ''), ''), 'UTF8') FROM regexp_matches(value, '%..|.', 'g') m $$;
-- The whole months from one time to another: the most that can be added to the earlier one without passing the later one.
CREATE FUNCTION months(start TIMESTAMP, finish TIMESTAMP) RETURNS INT LANGUAGE plpgsql STRICT AS $$ DECLARE n INT; BEGIN
    IF start > finish THEN RETURN -months(finish, start); END IF;
    n := (extract(YEAR FROM finish) - extract(YEAR FROM start)) * 12 + extract(MONTH FROM finish) - extract(MONTH FROM start);
    RETURN n - (start + n * INTERVAL '1 month' > finish)::INT;
END $$;
CREATE FUNCTION exact_date(value TIMESTAMP) RETURNS DATE LANGUAGE plpgsql STRICT AS $$ BEGIN
    IF value <> value::DATE THEN RAISE data_exception; END IF;
    RETURN value;
END $$;
CREATE FUNCTION seconds(start TIMESTAMP, finish TIMESTAMP) RETURNS NUMERIC LANGUAGE sql AS $$ SELECT extract(EPOCH FROM finish - start) $$;
CREATE FUNCTION date_ceil(unit TEXT, value TIMESTAMP) RETURNS TIMESTAMP LANGUAGE sql AS $$
    SELECT date_trunc(unit, value - INTERVAL '1 us') + replace('1 ' || unit, '1 quarter', '3 month')::INTERVAL $$;
CREATE FUNCTION java_hash(value TEXT) RETURNS INT LANGUAGE plpgsql STRICT AS $$ DECLARE hash BIGINT := 0; point INT; unit INT; BEGIN
    FOR point IN SELECT ascii(e) FROM elements(string_to_array(value, NULL)) LOOP
        FOREACH unit IN ARRAY CASE WHEN point < 65536 THEN ARRAY[point] ELSE ARRAY[55232 + point / 1024, 56320 + point % 1024] END LOOP
            hash := (hash * 31 + unit) % 4294967296;
        END LOOP;
    END LOOP;
    RETURN abs(hash::BIT(32)::INT);
END $$;
CREATE FUNCTION counts(items TEXT[]) RETURNS JSONB LANGUAGE sql AS $$
    SELECT coalesce(jsonb_object_agg(e, n), '{}') FROM (SELECT e, count(*) AS n FROM elements(items) WHERE e IS NOT NULL GROUP BY e) counted $$;
-- The manual's differences name this function.
CREATE FUNCTION start_of(value TEXT, start BIGINT) RETURNS INT LANGUAGE sql AS $$
    SELECT CASE WHEN start < -length(value) THEN length(value) + 1 WHEN start < 0 THEN length(value) + start + 1 WHEN start = 0 THEN 1 ELSE start END $$;
