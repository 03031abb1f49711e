/**
 * The engine's schema and statements. Each is sent whole and without BEGIN, so a paused client holds no lock.
 */
export const SCHEMA_VERSION = 1;

/** A statement that the server prepares once for each connection. */
export interface Statement {
  readonly name: string;
  readonly text: string;
}

/**
 * `lock_timeout` keeps repeated tries from piling up behind a commit that waits for a standby. The planner is
 * left no way but the indexes, because a plan that was made for an empty table stays in use while it grows.
 */
export const SESSION_SETTINGS = `
  SET synchronous_commit = on; SET default_transaction_isolation = 'read committed';
  SET lock_timeout = 1500; SET statement_timeout = 0; SET client_min_messages = warning;
  SET jit = off; SET plan_cache_mode = force_generic_plan; SET max_parallel_workers_per_gather = 0;
  SET enable_seqscan = off; SET enable_bitmapscan = off; SET enable_sort = off;
  SET enable_hashjoin = off; SET enable_mergejoin = off`;

/**
 * An index entry holds 2,704 bytes. So a key is stored as `head` and `tail`, and `digest` stands for the
 * tail.
 */
const HEAD_BYTES = 1900;
const headOf = (key: string): string => `substring(${key} for ${HEAD_BYTES})`;
const tailOf = (key: string): string => `substring(${key} from ${HEAD_BYTES + 1})`;
const digestOf = (key: string): string =>
  `CASE WHEN length(${key}) > ${HEAD_BYTES} THEN sha256(${key}) ELSE '' END`;

/**
 * The lock is needed because concurrent CREATE TABLE IF NOT EXISTS fail. `sg_remove` takes one key at a time,
 * because a DELETE that joins a list reads the whole table if it was planned while that was small.
 */
export const CREATE_SCHEMA = `
  SELECT pg_advisory_xact_lock(hashtext('stormglass'));
  CREATE TABLE IF NOT EXISTS sg_cluster (
    id int PRIMARY KEY, schema_version int NOT NULL, epoch int8 NOT NULL, state text NOT NULL);
  CREATE TABLE IF NOT EXISTS sg_machines (
    id text COLLATE "C" PRIMARY KEY, beat int8 NOT NULL DEFAULT 0, report text NOT NULL DEFAULT '');
  CREATE TABLE IF NOT EXISTS sg_stores (
    store text COLLATE "C" PRIMARY KEY, term int8 NOT NULL, batch int8 NOT NULL);
  DO $$ BEGIN IF NOT EXISTS (SELECT FROM sg_cluster) THEN
    CREATE TABLE sg_records (
      store text COLLATE "C", head bytea, digest bytea, tail bytea NOT NULL, value bytea NOT NULL,
      PRIMARY KEY (store, head, digest)) WITH (fillfactor = 70);
    ALTER TABLE sg_records ALTER value SET STORAGE EXTERNAL;
    CREATE OR REPLACE FUNCTION sg_remove(text, bytea, bytea) RETURNS bool LANGUAGE plpgsql AS
      'BEGIN DELETE FROM sg_records WHERE store = $1 AND head = $2 AND digest = $3; RETURN true; END';
    INSERT INTO sg_cluster VALUES (1, ${SCHEMA_VERSION}, 0, '');
  END IF; END $$`;

/**
 * Every save and beat leaves a dead row, and the defaults wait for a fifth of a table to be dead. Truncating
 * locks a table. Settings that an operator has made stay; a user who does not own the tables goes without.
 */
export const TUNE_VACUUM = `
  DO $$ DECLARE one regclass; BEGIN
    FOR one IN SELECT oid FROM pg_class
      WHERE oid = ANY ('{sg_cluster,sg_machines,sg_stores,sg_records}'::regclass[])
        AND coalesce(reloptions::text, '') NOT LIKE '%vacuum%' ORDER BY oid
    LOOP
      EXECUTE format('ALTER TABLE %s SET (autovacuum_vacuum_scale_factor = 0.02, vacuum_truncate = false,
        autovacuum_vacuum_cost_limit = 1000, toast.autovacuum_vacuum_scale_factor = 0.02)', one);
    END LOOP;
  EXCEPTION WHEN insufficient_privilege OR lock_not_available THEN NULL; END $$`;

const HAS_STATISTICS = `EXISTS (SELECT FROM pg_attribute
  WHERE attrelid = to_regclass('sg_records') AND attname = 'value' AND attstattarget IS DISTINCT FROM 0)`;

/**
 * The planner's statistics hold samples of keys and values, which would outlast their forgetting, and no plan
 * needs them. Only a change of a column's type removes those that there are. It rewrites nothing.
 *
 * It does not wait for its lock: behind a long reader, such as a dump, every save would queue behind it.
 */
export const DROP_STATISTICS = `
  DO $$ BEGIN
    IF ${HAS_STATISTICS}
      AND pg_has_role((SELECT relowner FROM pg_class WHERE oid = 'sg_records'::regclass), 'USAGE')
    THEN
      LOCK sg_records IN ACCESS EXCLUSIVE MODE NOWAIT;
      ALTER TABLE sg_records ALTER head TYPE bytea, ALTER digest TYPE bytea,
        ALTER tail TYPE bytea, ALTER value TYPE bytea;
      ALTER TABLE sg_records ALTER value SET STORAGE EXTERNAL, ALTER head SET STATISTICS 0,
        ALTER digest SET STATISTICS 0, ALTER tail SET STATISTICS 0, ALTER value SET STATISTICS 0;
    END IF;
  EXCEPTION WHEN insufficient_privilege OR lock_not_available OR feature_not_supported THEN NULL; END $$`;

export const BACKEND = 'SELECT pg_backend_pid() AS pid';

export const READ_SCHEMA = 'SELECT schema_version FROM sg_cluster';

/** Fails without the rights that the statements below need, and changes nothing. */
export const TRY_RIGHTS = `
  UPDATE sg_cluster SET epoch = epoch WHERE false;
  INSERT INTO sg_machines SELECT * FROM sg_machines WHERE false;
  UPDATE sg_machines SET beat = beat WHERE false; DELETE FROM sg_machines WHERE false;
  INSERT INTO sg_records SELECT * FROM sg_records WHERE false;
  UPDATE sg_records SET value = value WHERE false; DELETE FROM sg_records WHERE false`;

/** A user without `pg_monitor` sees a row for each standby, but not its state. */
export const INSPECT = `
  SELECT split_part(current_setting('server_version'), ' ', 1) AS version,
    current_setting('server_version_num')::int AS version_number,
    current_setting('fsync')::bool AS fsync,
    current_setting('full_page_writes')::bool AS full_page_writes,
    current_setting('synchronous_standby_names') <> '' AS is_replicated,
    (SELECT count(*)::int FROM pg_stat_replication WHERE state IS DISTINCT FROM 'backup') AS standbys,
    pg_is_in_recovery() AS is_standby,
    current_setting('transaction_read_only')::bool AS is_read_only,
    pg_postmaster_start_time()::text AS started_at,
    ${HAS_STATISTICS} AS has_statistics,
    to_regclass('sg_cluster') IS NOT NULL AS has_schema`;

const viewOf = (machines: string): string => `
  SELECT epoch::float8, state, (extract(epoch FROM clock_timestamp()) * 1000)::float8 AS "nowMs",
    (SELECT coalesce(json_agg(json_build_object('member', id, 'beat', beat, 'report', report) ORDER BY id), '[]')
     FROM (${machines}) m) AS members
  FROM sg_cluster`;

export const VIEW: Statement = { name: 'view', text: viewOf('SELECT * FROM sg_machines') };

/** A statement does not see its own writes in a table, so the member's row comes from `me`. */
export const BEAT: Statement = {
  name: 'beat',
  text: `
    WITH me AS (UPDATE sg_machines SET beat = beat + 1, report = $2 WHERE id = $1 RETURNING *)
    ${viewOf('SELECT * FROM me UNION ALL SELECT * FROM sg_machines WHERE id <> $1')}
    WHERE EXISTS (SELECT FROM me)`,
};

export const CHANGE: Statement = {
  name: 'change',
  text: `
    WITH silent AS (
      SELECT id FROM sg_machines WHERE (id, beat) IN (SELECT * FROM unnest($3::text[], $4::int8[])) FOR UPDATE
    ), won AS (
      UPDATE sg_cluster SET epoch = epoch + 1, state = $2
      WHERE epoch = $1 AND (SELECT count(*) FROM silent) = cardinality($3) RETURNING epoch
    ), ended AS (
      DELETE FROM sg_machines USING won WHERE id = ANY ($3)
    ), joined AS (
      INSERT INTO sg_machines (id) SELECT unnest($5::text[]) FROM won ON CONFLICT DO NOTHING
    ), moved AS (
      INSERT INTO sg_stores SELECT store, term, 0 FROM won, unnest($6::text[], $7::int8[]) m (store, term)
      ON CONFLICT (store) DO UPDATE SET term = excluded.term, batch = 0
    ) SELECT FROM won`,
};

/**
 * A record names its batch by `n`, never by the store: an old term's batch may travel beside the new one's.
 * The rows are locked before any is changed, so that a tie's fence holds for all its stores or for none.
 */
export const SAVE: Statement = {
  name: 'save',
  text: `
    WITH b AS (
      SELECT * FROM unnest($1::text[], $2::int8[], $3::int8[], $9::int8[])
        WITH ORDINALITY b (store, term, batch, tie, n)
    ), passed AS MATERIALIZED (
      SELECT b.n FROM b, sg_stores s
      WHERE s.store = b.store AND s.term = b.term AND s.term > 0 AND s.batch IN (b.batch - 1, b.batch)
      FOR NO KEY UPDATE OF s
    ), fence AS (
      UPDATE sg_stores s SET batch = b.batch FROM b
      WHERE s.store = b.store AND b.n = ANY (ARRAY(SELECT n FROM passed))
        AND b.tie <> ALL (ARRAY(SELECT tie FROM b WHERE tie > 0 AND n <> ALL (ARRAY(SELECT n FROM passed))))
      RETURNING s.store, b.n
    ), gone AS (
      SELECT count(sg_remove($1[e.n], ${headOf('key')}, ${digestOf('key')}))
      FROM unnest($7::int[], $8::bytea[]) e (n, key) WHERE e.n = ANY (ARRAY(SELECT n FROM fence))
    ), put AS (
      INSERT INTO sg_records SELECT $1[e.n], ${headOf('key')}, ${digestOf('key')}, ${tailOf('key')}, value
      FROM unnest($4::int[], $5::bytea[], $6::bytea[]) e (n, key, value)
      WHERE e.n = ANY (ARRAY(SELECT n FROM fence))
      ON CONFLICT (store, head, digest) DO UPDATE SET value = excluded.value
    ) SELECT n::int FROM fence, gone`,
};

const POSITION = 'coalesce(s.term, 0)::float8 AS term, coalesce(s.batch, 0)::float8 AS batch';

export const LOAD: Statement = {
  name: 'load',
  text: `
    SELECT n::int, ${POSITION}, (
      SELECT value FROM sg_records r
      WHERE (r.store, r.head, r.digest) = (e.store, ${headOf('key')}, ${digestOf('key')})
    ) FROM unnest($1::text[], $2::bytea[]) WITH ORDINALITY e (store, key, n)
    LEFT JOIN sg_stores s USING (store)`,
};

/** The records of a store from key $2 up to, but without, key $3. */
const inRangeOf = (store: string): string => `
  FROM sg_records WHERE store = ${store} AND head BETWEEN ${headOf('$2::bytea')} AND ${headOf('$3::bytea')}
    AND head || tail >= $2 AND head || tail < $3`;
const IN_RANGE = inRangeOf('$1');
const OF_STORE = 'FROM (SELECT $1::text AS store) named LEFT JOIN sg_stores s USING (store)';

export const SCAN: Statement = {
  name: 'scan',
  text: `
    SELECT ${POSITION}, r.key, r.value ${OF_STORE} LEFT JOIN (
      SELECT head || tail AS key, value,
        sum(length(value)) OVER (ORDER BY head, tail ROWS UNBOUNDED PRECEDING) - length(value) AS before
      ${IN_RANGE} ORDER BY head, tail LIMIT $4
    ) r ON r.before < $5::int8`,
};

const scanKeys = (direction: 'ASC' | 'DESC'): Statement => ({
  name: `scan-keys-${direction}`,
  text: `
    SELECT n::int, ${POSITION}, r.key FROM unnest($1::text[]) WITH ORDINALITY e (store, n)
    LEFT JOIN sg_stores s USING (store) LEFT JOIN LATERAL (
      SELECT head || tail AS key ${inRangeOf('e.store')}
      ORDER BY head ${direction}, tail ${direction} LIMIT $4
    ) r ON true`,
});

export const SCAN_KEYS = { up: scanKeys('ASC'), down: scanKeys('DESC') };

export const COUNT: Statement = {
  name: 'count',
  text: `
    SELECT ${POSITION}, keys, bytes ${OF_STORE}, (
      SELECT count(*)::float8 AS keys,
        coalesce(sum(length(head) + length(tail) + length(value)), 0)::float8 AS bytes
      ${IN_RANGE}
    ) r`,
};

export const CONFIRM: Statement = {
  name: 'confirm',
  text: `
    INSERT INTO sg_stores AS s VALUES ($1, 0, 0)
    ON CONFLICT (store) DO UPDATE SET batch = s.batch RETURNING ${POSITION}`,
};

const BYTEA_OID = 17;

/** A `bytea[]` in the binary format. `pg` would send an array as hexadecimal text. */
export function byteaArray(items: readonly Uint8Array[]): Buffer {
  const header = [1, 0, BYTEA_OID, items.length, 1];
  const array = Buffer.allocUnsafe(
    items.reduce((sum, item) => sum + 4 + item.length, 4 * header.length),
  );
  let offset = 0;
  for (const number of header) offset = array.writeInt32BE(number, offset);
  for (const item of items) {
    offset = array.writeInt32BE(item.length, offset);
    array.set(item, offset);
    offset += item.length;
  }
  return array;
}
