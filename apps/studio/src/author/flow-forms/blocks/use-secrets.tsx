/** The secrets of a request's form: the tokens that it offers to keep, and those that are still to store. */
import { type ApiResult, listSecrets, putSecret } from '@stormglass/client';
import type { SecretDetail } from '@stormglass/contract';
import { isDistinct } from '@stormglass/core';
import { useState } from 'react';
import { useBackend } from '../../../base/backend/backend.ts';
import { reloadQueries, useRequest } from '../../../base/backend/queries.ts';
import { chipsIn } from '../../../base/document/templates.ts';
import { Field } from '../../../base/ui/Field.tsx';
import { Notice } from '../../../base/ui/Notice.tsx';
import { coversHost, hostOf } from '../../library/request-hosts.ts';
import { type BlockForm, textsOfForm } from './block-form.ts';
import { tokensIn, withSecrets } from './tokens.ts';
import styles from './Blocks.module.css';

const TOO_SIMPLE = 'A request fails if its response has so simple a secret in it.';

/** A token's start tells two offers apart, and gives nothing away to somebody who looks on. */
const startOf = (value: string): string => `${value.slice(0, Math.min(4, value.length / 2))}…`;

const isSimple = (value = ''): boolean => value !== '' && !isDistinct(value);

export function useSecrets(form: BlockForm) {
  const backend = useBackend();
  const isRequest = form.has('url');
  const load = async (): Promise<ApiResult<readonly SecretDetail[]>> =>
    isRequest ? listSecrets(backend) : { ok: true, value: [] };
  const stored = useRequest(['secrets of blocks', isRequest], load).value;
  /** By the token's value. */
  const [choices, setChoices] = useState<ReadonlyMap<string, boolean>>(new Map());
  const [values, setValues] = useState<ReadonlyMap<string, string>>(new Map());
  const texts = textsOfForm(form);
  const host = hostOf(texts.get('url'));
  const names = stored?.map(({ name }) => name) ?? [];
  const chips = [...texts.values()].flatMap((one) => (one === undefined ? [] : chipsIn(one)));
  const used = [...new Set(chips.flatMap((chip) => ('secret' in chip ? chip.secret : [])))];
  const missing = stored === undefined ? [] : used.filter((name) => !names.includes(name));
  const barred = stored?.filter(
    ({ name, hosts, readable }) =>
      used.includes(name) && readable !== true && host !== undefined && !coversHost(hosts, host),
  );
  const tokens = isRequest ? tokensIn(texts, [...names, ...used]) : [];
  const accepted = tokens.filter(({ value, isLikely }) => choices.get(value) ?? isLikely);

  /** Resolves to the texts with the secrets in place of the tokens, or to the reason for a refusal. */
  async function store(): Promise<BlockForm | string> {
    const fresh = [
      ...accepted,
      ...missing.map((secret) => ({ secret, value: values.get(secret)?.trim() ?? '' })),
    ];
    if (fresh.length === 0) return texts;
    const empty = fresh.find(({ value }) => value === '');
    if (empty !== undefined) return `Enter the value of ${empty.secret}.`;
    if (host === undefined) return 'Type the URL first: a secret goes only to its host.';
    const now = await listSecrets(backend);
    if (!now.ok) return now.problem.detail;
    for (const { secret, value } of fresh) {
      const isTaken = now.value.some(({ name }) => name === secret);
      const response = isTaken
        ? undefined
        : await putSecret(backend, secret, { value, hosts: [host] });
      if (response?.ok === true) continue;
      await reloadQueries(backend);
      return (
        response?.problem.detail ??
        `Somebody has just stored a secret ${secret}. Check the form again.`
      );
    }
    void reloadQueries(backend);
    return withSecrets(texts, accepted);
  }

  const fields = (
    <>
      {tokens.map(({ place, value, secret, isLikely }) => (
        <label
          key={value}
          className={styles['token']}
          data-testid="token-offer"
          data-likely={isLikely}
        >
          <input
            type="checkbox"
            checked={choices.get(value) ?? isLikely}
            onChange={({ target }) => setChoices(new Map(choices).set(value, target.checked))}
          />
          <span>
            Keep {isLikely ? 'the token' : 'the value'} of {place}
            {tokens.filter((one) => one.place === place).length > 1 && (
              <>
                {' '}
                (<code>{startOf(value)}</code>)
              </>
            )}{' '}
            as the secret <code>{secret}</code>
            <small>
              {!isLikely && 'Tick this if it is a token or a password. '}
              It then goes only to {host ?? 'this host'}, and stands in no DAG, run or export.
              {isSimple(value) && ` ${TOO_SIMPLE}`}
            </small>
          </span>
        </label>
      ))}
      {missing.map((name) => (
        <div key={name} className={styles['secretValue']}>
          <Field
            label={`Value of the new secret ${name}`}
            isMono
            hint={`It goes only to ${host ?? 'this host'}. The studio never shows it again. ${isSimple(values.get(name)) ? TOO_SIMPLE : ''}`}
            value={values.get(name) ?? ''}
            onChange={(value) => setValues(new Map(values).set(name, value))}
          />
        </div>
      ))}
      {barred?.map(({ name }) => (
        <Notice key={name} tone="warning">
          <code>{name}</code> may not go to {host}. Add that host to the secret in the settings, or
          take a new secret.
        </Notice>
      ))}
    </>
  );
  return { names: isRequest ? [...names, ...missing] : undefined, host, fields, store };
}
