/**
 * Joins a machine to the cluster under the lowest free number, or determines why it cannot join.
 */
import { MACHINES_MAX } from '@stormglass/core';
import { beatMsOf, STORAGE_NODES_DEFAULT } from '../limits.ts';
import { EngineFailure } from '../ports/engine.ts';
import {
  PROTOCOL_VERSION,
  PROTOCOL_VERSION_MIN,
  protocolMismatch,
} from '../protocol/protocol-version.ts';
import {
  changeOf,
  type ClusterState,
  type Member,
  memberlessState,
  OF_THIS_RELEASE,
  readClusterState,
} from './cluster-state.ts';
import { type MachineEnd, refused } from './machine-end.ts';
import { endSilent, type WatchOptions } from './outside-watch.ts';
import { Silence } from './silence.ts';
import { type JoinRequest, lowestFreeNumber, withJoined } from './state-changes.ts';

/** The settings that all machines must agree on. */
export interface ClusterSettings {
  /**
   * The number of storage nodes, which the first machine or the import fixes permanently. `undefined` means
   * the cluster's number, or 32 in a new cluster.
   */
  readonly storageNodes: number | undefined;
  /** A digest of `STORMGLASS_TOKEN`; empty without one. It can change while the cluster has no member. */
  readonly tokenDigest: string;
}

export interface JoinOptions extends WatchOptions {
  readonly joinRequest: JoinRequest;
  readonly settings: ClusterSettings;
  readonly newLinkKey: string;
  /** Never resolves once the machine is closed. */
  readonly pause: (delayMs: number) => Promise<void>;
  readonly isClosed: () => boolean;
  readonly onFailure: (failure: EngineFailure) => void;
}

/** Retries until the database replies. The membership is confirmed later, by the first heartbeat. */
export async function join(options: JoinOptions): Promise<Member | MachineEnd> {
  const { leaseMs } = options.joinRequest;
  const silence = new Silence(leaseMs);
  for (;;) {
    try {
      const outcome = await tryToJoin(options, silence);
      if (typeof outcome === 'object') return outcome;
      await options.pause(outcome === 'again' ? 0 : beatMsOf(leaseMs));
    } catch (error) {
      if (!(error instanceof EngineFailure)) throw error;
      options.onFailure(error);
      await options.pause(beatMsOf(leaseMs));
    }
  }
}

type Outcome = Member | MachineEnd | 'again' | 'later';

async function tryToJoin(options: JoinOptions, silence: Silence): Promise<Outcome> {
  const { engine, joinRequest, settings } = options;
  const view = await engine.view();
  if (options.isClosed()) return 'later';
  const reading = readClusterState(view);
  if (reading.status === 'unreadable') return refused(reading.detail);
  const state = reading.status === 'read' ? reading.state : newState(settings, view.epoch);
  const joinedIn = ({ members }: ClusterState): Member | undefined =>
    members.find(({ nonce }) => nonce === joinRequest.nonce);
  const earlier = joinedIn(state);
  if (earlier !== undefined) return earlier;
  const unfit = whyDataIsUnfit(state, settings);
  if (unfit !== undefined) return refused(unfit);

  const disagreement = state.members.length === 0 ? undefined : disagreementOf(state, settings);
  const id = lowestFreeNumber(state);
  if (disagreement !== undefined || id === undefined) {
    const { length: beating } = await endSilent(options, silence, state, view);
    if (disagreement !== undefined && beating > 0) return refused(disagreement);
    return beating < MACHINES_MAX ? 'later' : refused(FULL);
  }
  const agreed: ClusterState = {
    ...state,
    tokenDigest: settings.tokenDigest,
    ...(state.members.length === 0 && OF_THIS_RELEASE),
    linkKey: state.linkKey || options.newLinkKey,
  };
  const next = withJoined(agreed, id, joinRequest);
  const isJoined = await engine.change(changeOf(state, next, view.members));
  return (isJoined && joinedIn(next)) || 'again';
}

const newState = (settings: ClusterSettings, epoch: number): ClusterState => {
  const storageNodes = settings.storageNodes ?? STORAGE_NODES_DEFAULT;
  return {
    ...memberlessState({ storageNodes, generation: 0, term: 0, isImporting: false }),
    epoch,
  };
};

const FULL = `The cluster has ${MACHINES_MAX} machines, which is the maximum. Stop a machine first.`;

function whyDataIsUnfit(state: ClusterState, settings: ClusterSettings): string | undefined {
  if (state.isImporting) {
    return (
      'An import into this database has not finished. Wait for it, or, if it was ' +
      'interrupted, run "stormglass cluster import" again.'
    );
  }
  if ((settings.storageNodes ?? state.storageNodes) === state.storageNodes) return undefined;
  return (
    `STORAGE_NODES is ${settings.storageNodes}, but the cluster has ${state.storageNodes} storage ` +
    `nodes, and that cannot change. Leave STORAGE_NODES unset, or set it to ${state.storageNodes}.`
  );
}

function disagreementOf(state: ClusterState, settings: ClusterSettings): string | undefined {
  if (protocolMismatch(state.protocol) !== undefined) {
    const releases = [...new Set(state.members.map(({ release }) => release))].join(', ');
    const remedy =
      state.protocol > PROTOCOL_VERSION
        ? "Run the cluster's release here."
        : 'To upgrade, stop all machines and start them with this release. To upgrade ' +
          `without downtime, upgrade to the release with protocol ${PROTOCOL_VERSION_MIN} ` +
          'first, and wait until that upgrade has ended.';
    return (
      `The cluster runs the release ${releases} with protocol ${state.protocol}, which this release ` +
      `(protocol ${PROTOCOL_VERSION}) cannot speak. ${remedy}`
    );
  }
  if (state.tokenDigest === settings.tokenDigest) return undefined;
  return (
    "STORMGLASS_TOKEN is not the same as on the cluster's other machines. Give every machine the same " +
    'token. To change it, stop all machines first.'
  );
}
