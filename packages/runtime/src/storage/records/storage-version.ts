/**
 * How data on disk is versioned.
 *
 * `STORAGE_VERSION` numbers the format of a data folder or a cluster's database. Nothing is rewritten in bulk.
 * Records carry their field names, and `@stormglass/migrations` turns an old record into a current one where
 * it is decoded. Its README says what each format lacks.
 *
 * A release refuses a newer format. A data folder keeps its format number in the mark of each store, and a
 * database keeps it in the cluster state. A database's number is raised when its cluster's upgrade ends, so a
 * new format needs a new `PROTOCOL_VERSION`.
 *
 * The format byte of a value (`storedCodec` in `@stormglass/node`) is separate. It identifies the encoding,
 * MessagePack with field names. A record that older code would misread must have a different byte, because
 * older code refuses a byte that it does not know. So far, the byte is 2 for the head of a set or map, and 1
 * for everything else.
 *
 * To change a schema: raise the version, add a fingerprint in each test that names `STORAGE_VERSION`, add a
 * migration if old records lack a field, and record a data folder for `e2e/contract/recorded-data`.
 */
export const STORAGE_VERSION = 20;

/** The oldest version whose data folders can still be opened without losing anything. */
export const STORAGE_VERSION_MIN = 1;

/** The newest version that a data folder or a database can have if it does not store its version. */
export const STORAGE_VERSION_UNMARKED = 12;
