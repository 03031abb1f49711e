/** Python's typed arguments, its tables, and its hashes without placeholders. */
import { createHash, createHmac } from 'node:crypto';
import { asData, unsignedPlaceholderOf } from '@stormglass/core';
import { describe, expect, test } from 'vitest';
import { pythonForTests } from '../../../../tools/test/python.mjs';
import { LoneInstance, type Options } from './testkit/lone-instance.ts';

const { python, withoutPython } = pythonForTests();
const [isSkipped] = withoutPython;
const start = (source: string, options?: Options) => new LoneInstance(python, source, options);

describe.skipIf(isSkipped)('annotations', () => {
  const source = (head: string, decorator = '@stormglass.typed'): string => `${head}
import dataclasses, datetime, enum, stormglass, uuid
from decimal import Decimal
from typing import Annotated, Literal, Optional, Union
Tree = Union[int, list["Tree"], dict[str, "Tree"]]
class Size(enum.Enum):
    SMALL = 1
@dataclasses.dataclass
class Order:
    due: datetime.date
    parts: "list[Order]" = dataclasses.field(default_factory=list)
${decorator}
def main(qty: int = 1, gift: bool = False, price: float = 0, cents: Decimal = None, name: str = "",
         at: datetime.datetime = None, id: uuid.UUID = None, size: Size = None, order: Order = None,
         ids: list[int] = None, pair: tuple[int, bool] = None, votes: dict[int, int] = None,
         maybe: Optional[int] = 7, either: Union[int, str] = 0, short: "int | None" = 0,
         level: Literal[1, 2] = 1, noted: Annotated[int, "x"] = 0, unknown: "Absent" = None, free=None,
         tree: Tree = 0, *, of):
    return repr(locals()[of])`;

  test.each(['', 'from __future__ import annotations'])(
    '[PY1] an argument gets the type of its parameter, or the call is refused (%s)',
    async (head) => {
      using f = start(source(head));
      const id = '12345678-1234-1234-1234-123456789012';
      const converted = [
        ['qty', ' +3', '3'],
        ['qty', '9007199254740993', '9007199254740993'],
        ['qty', '', '1'],
        ['qty', null, 'None'],
        ['gift', 'false', 'False'],
        ['gift', 'On', 'True'],
        ['price', '3', '3.0'],
        ['price', 3, '3'],
        ['cents', 0.1, "Decimal('0.1')"],
        ['cents', '12345678901234567.89', "Decimal('12345678901234567.89')"],
        ['name', ' 3', "' 3'"],
        [
          'at',
          '2030-01-02T03:04:00.000Z',
          'datetime.datetime(2030, 1, 2, 3, 4, tzinfo=datetime.timezone.utc)',
        ],
        ['id', id, `UUID('${id}')`],
        ['size', '1', '<Size.SMALL: 1>'],
        [
          'order',
          { due: '2030-01-02', parts: [{ due: '2030-01-03' }] },
          'Order(due=datetime.date(2030, 1, 2), parts=[Order(due=datetime.date(2030, 1, 3), parts=[])])',
        ],
        ['ids', '3', '[3]'],
        ['ids', ['3', 4], '[3, 4]'],
        ['pair', ['3', '0'], '(3, False)'],
        ['votes', { 7: 1 }, '{7: 1}'],
        ['maybe', '', 'None'],
        ['maybe', '3', '3'],
        ['either', '3', "'3'"],
        ['short', '3', '3'],
        ['level', '2', '2'],
        ['noted', '3', '3'],
        ['tree', { a: ['3', { b: 4 }] }, "{'a': [3, {'b': 4}]}"],
        ['unknown', '3', "'3'"],
        ['free', '3', "'3'"],
      ] as const;
      for (const [of, value, text] of converted)
        expect(await f.result({ of, [of]: value }), `${of} ${text}`).toBe(text);
      expect(f.lines).toEqual([]);

      const refused = [
        ['qty', '2.5', "qty takes int, not '2.5'"],
        ['qty', 2.5, 'qty takes int, not 2.5'],
        ['qty', '1_000', 'takes int'],
        ['qty', ['1', '2'], 'takes int'],
        ['gift', 'maybe', 'takes bool'],
        ['price', 'nan', 'takes float'],
        ['price', '1,5', 'takes float'],
        ['size', 2, 'takes 1, not 2'],
        ['order', {}, "needs the field 'due'"],
        ['order', { due: '2030-01-02', more: 1 }, "has no field 'more'"],
        ['order', { due: '2.1.2030' }, "order['due'] takes date"],
        ['ids', ['1', 'x'], 'ids[1] takes int'],
        ['votes', { 7: 1, '07': 2 }, 'two keys'],
      ] as const;
      for (const [of, value, words] of refused)
        expect(await f.failure({ of, [of]: value }), words).toMatchObject({
          parameter: of,
          detail: expect.stringContaining(words),
        });
    },
  );

  test('[PY1] the rule `endpoints` converts only numbers and truth values, and warns of a class', async () => {
    using f = start(source('', ''), { annotations: 'endpoints' });
    const given = [
      ['qty', '3', '3'],
      ['gift', 'false', 'False'],
      ['ids', ['3', 4], '[3, 4]'],
      ['short', '3', '3'],
      ['noted', '3', '3'],
      ['votes', { 7: 1 }, "{'7': 1}"],
      ['pair', [3, true], '[3, True]'],
      ['level', 3, '3'],
      ['tree', { a: '3' }, "{'a': '3'}"],
      ['at', '2030-01-02', "'2030-01-02'"],
      ['order', { more: 1 }, "{'more': 1}"],
    ] as const;
    for (const [of, value, text] of given)
      expect(await f.result({ of, [of]: value }, { isOfEndpoint: true }), of).toBe(text);
    expect(f.lines).toEqual([
      expect.stringMatching(/^warn .*at received str in place of datetime.*@stormglass.typed/u),
      expect.stringMatching(/^warn .*order received dict in place of Order/u),
    ]);
  });

  test('[PY1] the rule `endpoints` converts a string only in the run of an endpoint', async () => {
    using f = start(source('', ''), { annotations: 'endpoints' });
    const given = [
      ['qty', 3, '3', 0],
      ['ids', [3], '[3]', 0],
      ['qty', '007', "'007'", 1],
      ['qty', 'abc', "'abc'", 1],
      ['qty', '', "''", 1],
      ['ids', '3', "'3'", 1],
      ['ids', ['3', 4], "['3', 4]", 1],
    ] as const;
    for (const [of, value, text, warnings] of given) {
      expect(await f.result({ of, [of]: value }), text).toBe(text);
      expect(f.lines.splice(0), text).toHaveLength(warnings);
    }
    expect(await f.failure({ of: 'qty', qty: 'abc' }, { isOfEndpoint: true })).toMatchObject({
      parameter: 'qty',
    });
  });
});

describe.skipIf(isSkipped)('tables', () => {
  const source = `import datetime, decimal, numpy as np, pandas as pd
days = pd.date_range("2030-01-01", periods=3)
sales = pd.DataFrame({"city": ["Oslo", "Rome", "Oslo"], "day": days, "n": [1.0, None, 3.5]})
def main(code, cloud, given=None):
    value = eval(code)
    cloud.put("a", value)
    back = cloud.get("a")
    if isinstance(value, pd.DataFrame): pd.testing.assert_frame_equal(back, value, check_exact=True)
    elif isinstance(value, pd.Series): pd.testing.assert_series_equal(back, value, check_exact=True)
    elif isinstance(value, np.ndarray):
        assert (back.dtype, back.shape, str(back)) == (value.dtype, value.shape, str(value)), back
    return value`;

  test('[PY2] come back from a key as they were, with their index, types and missing entries', async () => {
    using f = start(source);
    const column = (cells: string): string => `pd.DataFrame({"a": ${cells}})`;
    for (const code of [
      'sales',
      'sales[sales.n > 2]',
      'sales[:0]',
      'sales[[]]',
      'sales.set_index("day").asfreq("D")',
      'sales.groupby(["city", "day"]).n.sum()',
      'sales.groupby("city").agg({"n": ["min", "max"]})',
      'sales.pivot(index="city", columns="day", values="n")',
      'sales.city.value_counts()',
      'sales.describe(include=[np.number])',
      'sales[["n", "n"]]',
      'pd.DataFrame(np.eye(2, dtype="f4") / 3)',
      'pd.Series([1, 2])',
      'pd.Series([(1, 2), (1, 2)]).value_counts()',
      'pd.Series([[1], {"a": b"x"}, None])',
      column('[2**63 - 1, -(2**53) - 1, 0]'),
      column('[np.inf, -np.inf, 1e20]'),
      column('[True, False]'),
      column('["x", None]'),
      column('["x", np.nan]'),
      column('pd.array([2**60 + 1, None], "Int64")'),
      column('pd.array([True, None], "boolean")'),
      column('pd.array(["x", None], "string")'),
      column('pd.Categorical(["b", None], ["c", "b"], ordered=True)'),
      column('pd.cut([1, 5, 99], [0, 2.5, 10])'),
      column('[pd.Timestamp("2030-01-02 03:04:05.000000006"), pd.NaT]'),
      column('days.tz_localize("Europe/Oslo")'),
      column('days.tz_localize(datetime.timezone(datetime.timedelta(hours=1)))'),
      column('[pd.Timedelta(days=400), pd.NaT]'),
      column('days.to_period("M")'),
      column('[datetime.date(2030, 1, 2), None]'),
      column('[decimal.Decimal("12345678901234567.89"), None]'),
      'np.array([["cat", "dog"]])',
      'np.array(["cat", None, [1]], object)',
      'np.array([b"a", b"\\xff"])',
      'np.array(["2030-01", "NaT"], "M8[M]")',
      'np.array([1, "NaT"], "m8[s]")',
      'np.array([], "M8[s]")',
    ])
      await expect(f.result({ code }), code).resolves.toBeDefined();
  });

  test('are rows for JavaScript, which may change them', async () => {
    using f = start(source);
    const table = { $table: 'DataFrame', columns: ['city', 'day', 'n'] };
    expect(await f.result({ code: 'sales.set_index("city")[:2]' })).toEqual({
      ...table,
      types: [expect.any(String), expect.stringContaining('datetime64'), 'float64'],
      index: 1,
      rows: [
        ['Oslo', '2030-01-01', 1],
        ['Rome', '2030-01-02', null],
      ],
    });
    const rows = [['Oslo', '2030-01-01T10:00:00.000Z', 1.5]];
    const code = '[str(one) for one in given.iloc[0]]';
    const given = { ...table, types: ['object', 'datetime64[ns]', 'int64'], rows };
    expect(await f.result({ code, given })).toEqual(['Oslo', '2030-01-01 10:00:00', '1.5']);
    expect(await f.result({ code, given: { ...table, rows } })).toEqual(rows[0]?.map(String));
    expect(await f.result({ code: '[pd.NA, pd.NaT, sales.columns]' })).toEqual([
      null,
      null,
      { $ndarray: 'object', shape: [3], data: table.columns },
    ]);
    expect((await f.failure({ code: 'sales.to_dict()' })).detail).toContain('without .to_dict()');
  });
});

describe.skipIf(isSkipped)('hashes', () => {
  const source = `import base64, boto3, hashlib, hmac, os
KEY = os.environ["AWS_SECRET_ACCESS_KEY"].encode()
class Signer:
    algorithm = hashlib.sha256
def main(code): return eval(code)`;
  const env = {
    AWS_REGION: 'eu-north-1',
    AWS_ACCESS_KEY_ID: 'id',
    AWS_SECRET_ACCESS_KEY: unsignedPlaceholderOf(undefined, 'A_KEY'),
  };

  test("[PY3] refuse a secret's placeholder, and are otherwise unchanged", async () => {
    using f = start(source, { env });
    for (const code of [
      'hmac.new(KEY, b"x", "sha256")',
      'hmac.new(b"k", digestmod=hashlib.sha1).copy().update(b"x" + KEY)',
      'hmac.digest(bytearray(KEY), b"x", "sha256")',
      'hmac.new(base64.urlsafe_b64decode(KEY + b"=="), b"x", "sha256")',
      'hashlib.sha256(b"x" * 9000 + KEY)',
      'hashlib.new("md5").copy().update(memoryview(KEY))',
      'hashlib.blake2b(b"x", key=KEY)',
      'hashlib.pbkdf2_hmac("sha256", KEY, b"salt", 1)',
      'boto3.client("sts").get_caller_identity()',
    ])
      expect((await f.failure({ code })).detail, code).toContain("cloud.hmac('A_KEY', data)");
    const decoded = 'hmac.new(base64.b64decode(KEY + b"=="), b"x", "sha256")';
    expect((await f.failure({ code: decoded })).detail).toContain('only the placeholder');
    expect(f.requests).toEqual([]);

    const code = `[Signer().algorithm(b"x").hexdigest(), hmac.new(b"k", b"x", hashlib.sha256).hexdigest(),
      hashlib.new("sha1").name, hashlib.blake2b.MAX_DIGEST_SIZE, len(hashlib.shake_128().digest(5)),
      hmac.compare_digest(KEY, KEY)]`;
    expect(await f.result({ code })).toEqual([
      createHash('sha256').update('x').digest('hex'),
      createHmac('sha256', 'k').update('x').digest('hex'),
      ...['sha1', 64, 5, true],
    ]);
  });
});

test.skipIf(isSkipped)(
  'a dict from the store or from JSON is spelled as data, and a copy is not',
  async () => {
    using f = start(`import json
def main(how, cloud):
    cloud.put("k", {"statusCode": 302})
    stored = cloud.get("k")
    return {"get": stored, "parsed": json.loads('{"statusCode": 302}'), "copy": {**stored}}[how]`);
    const texts = [];
    for (const how of ['get', 'parsed', 'copy']) texts.push((await f.call({ how })).value);
    const response = '{"statusCode":302}';
    expect(texts).toEqual([asData(response), asData(response), response]);
  },
);
