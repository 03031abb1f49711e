/** The cards of a run's page: its writes, its requests, its family, and its result or error. */
import type { InvocationEffects, RequestEffect, WriteEffect } from '@stormglass/contract';
import { topNodeOf } from '@stormglass/core';
import { ArrowUpRight, Braces, Hand, Lock, type LucideIcon, RotateCw, X } from 'lucide-react';
import { Fragment, type ReactNode, useState } from 'react';
import { Link } from 'wouter';
import { listedRunAddress } from '../../base/address/addresses.ts';
import { nowOf, useBackend } from '../../base/backend/backend.ts';
import { isOpen, runStoreOf, useRun } from '../../base/backend/run-store.ts';
import { RetryNotice } from '../../base/page/RetryNotice.tsx';
import { KeyLink } from '../../base/run/marks/KeyLink.tsx';
import { StateMark } from '../../base/run/marks/StateMark.tsx';
import { CancelledNote } from '../../base/run/result/CancelledNote.tsx';
import { FailureReport } from '../../base/run/result/FailureReport.tsx';
import { isShortResult, ResultPanel } from '../../base/run/result/ResultPanel.tsx';
import {
  leavesKeyAbsent,
  outcomeTexts,
  requestText,
  sentText,
} from '../../base/text/effect-texts.ts';
import { runFailureOf } from '../../base/text/run-failure.ts';
import { RUN_WORDS } from '../../base/text/run-operations.ts';
import { shortValue } from '../../base/text/short-value.ts';
import { timeText } from '../../base/text/time-text.ts';
import { nodesText } from '../../base/text/wait-texts.ts';
import { Button } from '../../base/ui/Button.tsx';
import { Mismatch } from './Mismatch.tsx';
import { changedFieldsOf, endedWaitText } from './run-story.ts';
import type { RunPage } from './use-run-page.ts';
import { openPanel } from '../../base/document/panel-store.ts';
import { BlockFailure } from '../../base/run/result/BlockFailure.tsx';
import { Drawn } from '../../base/blocks/drawn-names.ts';
import { useVerdict } from './use-verdict.ts';
import { FittedVector } from '../../base/clock-glyph/FittedVector.tsx';
import styles from './Run.module.css';

const ROWS_AT_FIRST = 5;

interface PartProps {
  readonly icon: LucideIcon;
  readonly title: string;
  readonly note?: string | undefined;
  readonly children: ReactNode;
}

function Part({ icon: Icon, title, note, children }: PartProps) {
  return (
    <section aria-label={title} className={styles['part']}>
      <header>
        <h3>
          <Icon size={15} aria-hidden /> {title}
        </h3>
        <p>{note}</p>
      </header>
      {children}
    </section>
  );
}

/** @param omitted the rows that the server has left out */
function Rows({
  omitted = 0,
  children,
}: {
  readonly omitted?: number;
  readonly children: ReactNode[];
}) {
  const [isWhole, setWhole] = useState(false);
  const isCut = !isWhole && children.length > ROWS_AT_FIRST + 1;
  if (children.length === 0) return null;
  return (
    <>
      <ul className={styles['rows']}>{isCut ? children.slice(0, ROWS_AT_FIRST) : children}</ul>
      {isCut && (
        <Button variant="link" onPress={() => setWhole(true)}>
          Show {(children.length - ROWS_AT_FIRST + omitted).toLocaleString('en')} more
        </Button>
      )}
      {!isCut && omitted > 0 && <p>{omitted.toLocaleString('en')} more are in the events.</p>}
    </>
  );
}

function Unknown({ why }: { readonly why: string | undefined }) {
  return (
    why !== undefined && (
      <p className={styles['warning']}>
        <strong>Unknown.</strong> {why}
      </p>
    )
  );
}

const valueText = (preview: string | null | undefined): string =>
  preview === null ? 'none' : preview === undefined ? '?' : shortValue(preview);

function writeRow(write: WriteEffect, at: number, isDropped: boolean) {
  const { before, after, added, isSuperseded = false } = write;
  const next = added === undefined ? valueText(after) : `${added < 0 ? '' : '+'}${added}`;
  const fields = changedFieldsOf(before, after);
  const whole = `${before === undefined ? 'unknown' : (before ?? 'none')} → ${after ?? next}`;
  return (
    <li key={at} className={styles['write']}>
      <code>
        <KeyLink access={write} />
      </code>
      <span title={whole}>
        {fields === undefined ? (
          <>
            {before !== undefined && `${valueText(before)} → `}
            {isDropped ? next : <strong>{next}</strong>}
          </>
        ) : (
          fields.map(({ name, was, is }, index) => (
            <Fragment key={name}>
              {index > 0 && ', '}
              {name} {was !== undefined && `${was} → `}
              {isDropped ? is : <strong>{is}</strong>}
            </Fragment>
          ))
        )}
        {isDropped && ', not applied'}
        {isSuperseded && ', but a newer write came first'}
      </span>
      {!isDropped && (
        <small>
          <FittedVector version={write.version} entriesMax={0} opener="Version" />
        </small>
      )}
    </li>
  );
}

function writersOf(writes: readonly WriteEffect[]): string | undefined {
  const nodes = new Set(writes.flatMap(({ node }) => (node === undefined ? [] : topNodeOf(node))));
  return nodes.size === 0 ? undefined : `by ${nodesText([...nodes])}`;
}

function Writes({
  page,
  effects,
}: {
  readonly page: RunPage;
  readonly effects: InvocationEffects;
}) {
  const now = nowOf(useBackend());
  const { status } = page.record;
  const { dropped, omitted, unknown } = effects;
  const committed = effects.committed.filter((write) => !leavesKeyAbsent(write));
  const at = committed.at(-1)?.at;
  const hasFailed = status === 'failed' || status === 'cancelled';
  if (committed.length + dropped.length === 0 && unknown.writes === undefined) return null;
  return (
    <div className={styles['card']}>
      {(committed.length > 0 || unknown.writes !== undefined) && (
        <Part
          icon={Lock}
          title={hasFailed ? 'Stays committed' : 'Committed'}
          note={[
            writersOf(committed),
            at && `${at === committed[0]?.at ? 'at' : 'last at'} ${timeText(at, now)}`,
          ]
            .filter(Boolean)
            .join(', ')}
        >
          <Rows omitted={omitted.committed}>
            {committed.map((one, index) => writeRow(one, index, false))}
          </Rows>
          <Unknown why={unknown.writes} />
          {isOpen(status) && committed.length > 0 && (
            <p>
              Others can already see these writes. Neither an answer nor a later failure undoes
              them.
            </p>
          )}
        </Part>
      )}
      {dropped.length > 0 && (
        <Part
          icon={X}
          title="Dropped"
          note={`${writersOf(dropped) ?? 'written here'}, never committed`}
        >
          <Rows omitted={omitted.dropped}>
            {dropped.map((one, index) => writeRow(one, index, true))}
          </Rows>
        </Part>
      )}
    </div>
  );
}

export function Requests(props: {
  readonly requests: readonly RequestEffect[];
  readonly omitted?: number;
  /** The shown run, whose own requests can be opened. */
  readonly shown?: string;
}) {
  const backend = useBackend();
  const nodes = useRun((run) => run.nodes);
  function show({ node, method, url }: RequestEffect) {
    const own = nodes.get(topNodeOf(node))?.requests;
    const last = own?.findLast(
      (one) => one.node === node && one.method === method && one.url === url,
    );
    runStoreOf(backend).selectRecord(last?.seq);
    openPanel(node, 'ran');
  }
  return (
    <Rows omitted={props.omitted ?? 0}>
      {props.requests.map((request, at) => {
        const { facts, doubt } = outcomeTexts(request);
        const isRepeated = !request.isSafe && request.count > 1;
        return (
          <li key={at} className={styles['request']}>
            <code title={request.url}>{requestText(request)}</code>
            <span className={styles['tag']} data-tone={isRepeated ? 'warning' : undefined}>
              {sentText(request)}
            </span>
            <p>
              <Drawn>{facts}</Drawn> <em>{doubt}</em>{' '}
              {request.invocations.includes(props.shown ?? '') && (
                <Button variant="link" onPress={() => show(request)}>
                  Show it
                </Button>
              )}
            </p>
          </li>
        );
      })}
    </Rows>
  );
}

function Sent({
  effects: { invocation, requests, runs, omitted, unknown },
}: {
  readonly effects: InvocationEffects;
}) {
  if (requests.length === 0 && unknown.requests === undefined) return null;
  const note = runs.length === 2 ? 'in both runs' : `in all ${runs.length} runs`;
  return (
    <div className={styles['card']}>
      <Part
        icon={ArrowUpRight}
        title="Sent to other services"
        note={runs.length > 1 ? note : undefined}
      >
        <Requests requests={requests} omitted={omitted.requests} shown={invocation} />
        <Unknown why={unknown.requests} />
      </Part>
    </div>
  );
}

function Family({
  page,
  effects: { runs },
}: {
  readonly page: RunPage;
  readonly effects: InvocationEffects;
}) {
  const now = nowOf(useBackend());
  const { record, waits } = page;
  if (runs.length < 2) return null;
  return (
    <div className={styles['card']}>
      <Part icon={RotateCw} title="This run and its retries">
        <ol className={styles['family']}>
          {runs.map(({ invocation, status, startedAt, node }, at) => {
            const name = at === 0 ? 'First run' : `Retry ${at}`;
            const isShown = invocation === record.invocation;
            const ended = waits?.ended.findLast((one) => one.invocation === invocation);
            return (
              <li key={invocation} aria-current={isShown || undefined}>
                <StateMark status={status} />
                {isShown ? (
                  <span>
                    <strong>{name}</strong> this run
                  </span>
                ) : (
                  <Link href={listedRunAddress({ ...record, invocation })}>{name}</Link>
                )}
                <time dateTime={startedAt}>{timeText(startedAt, now)}</time>
                <p>
                  {ended && `${endedWaitText(ended, now)}. `}
                  {RUN_WORDS[status]}
                  {status === 'failed' && node !== undefined && ` in ${node}`}.
                </p>
              </li>
            );
          })}
        </ol>
      </Part>
    </div>
  );
}

/** It appears in the wide column, where the two requests have room side by side. */
export function MismatchCard({ page }: { readonly page: RunPage }) {
  const { mismatch } = page.effects ?? {};
  return (
    mismatch !== undefined && (
      <div className={styles['card']} data-region>
        <Part icon={Hand} title="The request that does not fit">
          <Mismatch mismatch={mismatch} />
          <p>
            <strong>What to do:</strong> {mismatch.remedy}
          </p>
        </Part>
      </div>
    )
  );
}

export function RunCards({ page }: { readonly page: RunPage }) {
  const { record, effects, effectsProblem } = page;
  const nodes = useRun((run) => run.nodes);
  const failure = runFailureOf(undefined, record, nodes);
  const { block, tellsResult } = useVerdict(page);
  return (
    <>
      {effectsProblem !== undefined && <RetryNotice problem={effectsProblem} />}
      {record.status === 'cancelled' && <CancelledNote invocation={record.invocation} />}
      <div className={styles['cards']} data-region>
        {record.status === 'succeeded' && (!isShortResult(record) || !tellsResult) && (
          <div className={styles['card']}>
            <Part icon={Braces} title="Result">
              <ResultPanel run={record} />
            </Part>
          </div>
        )}
        {effects !== undefined && (
          <>
            <Writes page={page} effects={effects} />
            <Sent effects={effects} />
            <Family page={page} effects={effects} />
          </>
        )}
        {failure !== undefined && (
          <div className={styles['card']}>
            {block?.call ? (
              <BlockFailure sentence={block.sentence} run={block.call} />
            ) : (
              <FailureReport failure={failure} />
            )}
          </div>
        )}
      </div>
    </>
  );
}
