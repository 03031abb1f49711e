// `stormglass reach` follows a version of a key.
import { failureOf } from '../base/command-failure.mjs';
import { print, printRows, remark } from '../base/output.mjs';

const HAS_GAPS = 4;
const KEY_WITH_ETAG = /^(?<key>.+)@"?(?<etag>[\da-z]{10})"?$/su;

/** @param {import('./command-call.mjs').CommandCall} call */
export async function reach({ server, operands: [version = ''], options }) {
  /** @param {Record<string, string>} named */
  const ask = (named) => {
    const query = new URLSearchParams(named);
    if (options.back) query.set('direction', 'back');
    for (const name of options.skip ?? []) query.append('skip', name);
    return server.get(`/reach?${query.toString()}`);
  };
  const tagged = KEY_WITH_ETAG.exec(version)?.groups;
  /**
   * @type {{ groups: { step: number, kind: string, group: string, count: number }[], rows: object[],
   *   gaps: { reason: string, detail: string }[] }}
   */
  const { groups, rows, gaps } = await ask({ ...(tagged ?? { key: version }) }).catch((error) => {
    // The end of a key, as in `ann@mailserver`, may look like a tag.
    if (tagged === undefined || failureOf(error).problem.type !== 'key-not-found') throw error;
    return ask({ key: version }).catch(() => Promise.reject(error));
  });
  if (options.json) for (const row of rows) await print(JSON.stringify(row));
  else {
    await printRows(
      groups.map(({ step, kind, group, count }) => [
        `step ${step}`,
        `${count} ${kind}${count === 1 ? '' : 's'}`,
        group,
      ]),
      options.back ? 'No recorded run wrote this version.' : 'No recorded run read this version.',
    );
  }
  for (const { reason, detail } of gaps) await remark(`${reason}: ${detail}`);
  return gaps.length > 0 ? HAS_GAPS : 0;
}
