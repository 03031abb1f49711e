/**
 * `/api/v1/backups`: a backup of the running server, which `stormglass backup` saves.
 */
import { takeBackupRoute } from '@stormglass/contract';
import { BACK_UP_THE_ENGINE } from '../../data/cluster-backups.ts';
import { INSTANCE_HEADER } from '../../data/server-address.ts';
import { refuseFailure } from '../../http/answer.ts';
import { endpoint, type Endpoint } from '../../http/endpoint.ts';
import { takeLiveBackup } from '../../spaces/live-backup.ts';
import type { ServerContext } from './server-context.ts';

export const backupRoute = ({ cluster: { folder, eras }, spaces }: ServerContext): Endpoint =>
  endpoint({
    ...takeBackupRoute,
    tag: 'Cluster',
    action: 'Taking a backup',
    summary: 'Take a backup of all data',
    description:
      'The backup contains each commit completely or not at all, and it includes the ' +
      "server's secrets. `stormglass restore FILE` restores it.",
    answers: { 200: { description: 'The backup, as `application/octet-stream`.' } },
    problems: ['unavailable'],
    handle: async () => {
      if (folder === undefined)
        return refuseFailure({ type: 'unavailable', detail: BACK_UP_THE_ENGINE });
      return {
        kind: 'bytes',
        fileName: 'stormglass.backup',
        headers: { [INSTANCE_HEADER]: folder.instance },
        stream: await takeLiveBackup(folder, eras, spaces),
      };
    },
  });
