/**
 * The answers to somebody who asks a cluster for the backup or the restore of a single machine.
 */
export const BACK_UP_THE_ENGINE =
  "A cluster's data is in PostgreSQL, so back that up, with pg_dump or a base backup. Or stop all " +
  'machines and run "stormglass cluster export DIR". See "Backups of a cluster" in ' +
  'docs/operating/backups.md.';

export const RESTORE_THE_ENGINE =
  "A cluster's data is in PostgreSQL: stop all machines and restore the database. To bring the backup of a " +
  'single machine into a cluster, restore it into a folder without ENGINE, then run ' +
  '"stormglass cluster import DIR". See "Backups of a cluster" in docs/operating/backups.md.';
