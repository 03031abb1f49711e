/**
 * Why a machine cannot join or continue.
 */

export interface MachineEnd {
  readonly reason: 'refused' | 'ended' | 'cut-off' | 'writes-lost' | 'left';
  /** Names the cause and the remedy. */
  readonly detail: string;
}

export const refused = (detail: string): MachineEnd => ({ reason: 'refused', detail });

export const LEFT: MachineEnd = { reason: 'left', detail: 'This machine has left the cluster.' };

export const endedAfter = (leaseMs: number): MachineEnd => ({
  reason: 'ended',
  detail:
    'The other machines removed this machine from the cluster, because it was silent for ' +
    `${leaseMs} ms. Start it again. If this recurs, check its load and its connection to the ` +
    'database, or raise LEASE_MS.',
});

export const WRITES_LOST: MachineEnd = {
  reason: 'writes-lost',
  detail:
    'The database has lost writes that it had acknowledged: it was restored, or failed over ' +
    'without a synchronous standby. Start every machine again.',
};
