// Pins what edition 2027 means. It is released, so nothing here may change: a new default, a new reason for
// To do and a new cause of a failure trigger each need a setting, or a new edition. The server's test of
// the same name pins the programs that these reasons apply to.
import { problemTypes } from '@stormglass/contract';
import { editionChangesOf, isProblemType, settingOf } from '@stormglass/core';
import { findingKinds } from '@stormglass/runtime';
import { expect, test } from 'vitest';
import { missedResumeReasons } from '../triggers/signals.ts';
import { concern } from './accepted-records.ts';
import { needsNobody } from './run-groups.ts';

const TRAITS = [
  ...(['function', 'uses-cloud', 'python', 'dag', 'runs-shield', 'trigger', 'endpoint'] as const),
  ...(['endpoint-with-defaults', 'schedule', 'failure-trigger', 'folder'] as const),
];

test('the defaults, without an edition and in 2027', () => {
  const rows = editionChangesOf(TRAITS, {}, { edition: 2027 }).map(({ setting }) => [
    setting,
    [settingOf({}, setting), settingOf({ edition: 2027 }, setting)],
  ]);
  expect(Object.fromEntries(rows)).toEqual({
    rollbackOn4xx: [undefined, true],
    rollbackOn5xx: [false, true],
    open: ['*', []],
    publicAddress: [false, true],
    decodeCharset: [false, true],
    unstatedExpiry: ['warn', 'fail'],
    annotations: ['endpoints', 'convert'],
    inexactValues: ['warn', 'fail'],
    gitRules: ['plain', 'all'],
    onMismatch: ['send', 'stop'],
    pendingCancellation: ['fail', 'cancel'],
    toldOfSucceeded: [false, true],
    ineffectiveDeclarations: ['warn', 'fail'],
  });
});

test('the reasons for which a run that has not failed enters To do, and starts a failure trigger', () => {
  expect(concern.shape.type.options).toEqual(['repeated-request', 'missed-resume']);
  expect(findingKinds.toSorted()).toEqual([
    ...['after-doubt', 'moved', 'open', 'reused-key', 'reused-response', 'unanswered'],
    ...['uncommitted', 'unknown'],
  ]);
  expect(missedResumeReasons).toEqual([
    'several runs have this name',
    'no run with this name was in progress',
    'the run has no such wait',
    'the run had ended',
    'the wait does not take this value',
    'the run had left its loop',
    'no round was waiting for an answer',
    'the wait had timed out',
    'the run was being cancelled',
    'the run had passed the wait',
  ]);
});

test('the failures that neither enter To do nor start a failure trigger', () => {
  const [call, accepted] = [{ isAccepted: false }, { isAccepted: true }];
  const types = Object.keys(problemTypes).filter((type) => isProblemType(type));
  expect(types.filter((type) => needsNobody(call, { type })).toSorted()).toEqual([
    ...['damaged-record', 'no-placement', 'overloaded', 'serialization-failure', 'storage-full'],
    'unavailable',
  ]);
  expect(types.filter((type) => needsNobody(accepted, { type }))).toEqual([]);
  const handled = { ...accepted, related: { handledBy: 'handler' } };
  expect(types.filter((type) => !needsNobody(handled, { type }))).toEqual([]);
  expect(needsNobody(call, { type: 'space-full', limit: 'runs' })).toBe(true);
  expect(needsNobody(call, { type: 'invalid-request', trigger: 't', parameter: 'p' })).toBe(true);
});
