import { badRoll, cell, DB_SOURCE, error, HOSTILE, limit, refuted, report, set, sound, step } from './fixture';
import type { Cell } from '../../src/prove/report';
import { WIDTH } from '../../src/report/format/layout';
import type { Palette } from '../../src/report/format/palette';
import { verboseText } from '../../src/report/prove/verbose';
import { MAX_STEPS } from '../../src/report/timeline/steps';

const source = (file: string) => (file === 'dist/db.k8s.yaml' ? DB_SOURCE : undefined);

test('a sound manifest fits on one screen', () => {
  expect(verboseText(sound, { source })).toMatchSnapshot();
  expect(verboseText(sound, { source }).split('\n').length).toBeLessThan(30);
});

test('a refuted guarantee has its place, reason, shortest counterexample and advice', () => {
  expect(verboseText(refuted, { source })).toMatchSnapshot();
});

test('no line is wider than the width, and the text ends with one newline', () => {
  const lines = verboseText(refuted, { source }).split('\n');
  expect(Math.max(...lines.map((line) => line.length))).toBeLessThanOrEqual(WIDTH);
  expect(lines.slice(-2)).toEqual([expect.stringContaining('Exit 1'), '']);
});

test('the same record gives the same bytes', () => {
  expect(verboseText(refuted, { source })).toBe(verboseText(structuredClone(refuted), { source }));
});

describe('the report does not claim more than is proved', () => {
  const only = (changed: Parameters<typeof cell>[2]) =>
    verboseText(report({ sets: [set({ cells: [cell('storage/kept', 'scale-down', changed)] })], exitCode: 3 }), {
      palette: TAGS,
    });

  test('a bounded answer has the number of explored states', () => {
    const shown = only({
      verdict: 'BOUNDED',
      exploration: { states: 2000000, transitions: 1, depth: 1, frontier: 5312 },
    });
    expect(shown).toContain(
      '<doubtful>BOUNDED</doubtful>  storage/kept  scale-down: stopped at 2,000,000 states with 5,312 not expanded, not a',
    );
    expect(shown).not.toMatch(/PROVED|<good>/);
  });

  test('a bounded answer may have a reason of its own', () => {
    expect(only({ verdict: 'BOUNDED', bounded: '9 replicas are too many; 3 were explored' })).toContain(
      'scale-down: 9 replicas are too many; 3 were explored, not a proof',
    );
  });

  test('scenarios that are bounded for the same reason share a line, beside the proof for every replica count', () => {
    const some = ['a', 'b', 'c', 'd', 'e'].map((scenario) =>
      cell('storage/kept', scenario, { verdict: 'BOUNDED', bounded: 'too many replicas' }),
    );
    const shown = verboseText(
      report({
        sets: [set({ cells: [cell('storage/kept', 'every replica count'), ...some, cell('storage/kept', 'f')] })],
        exitCode: 3,
      }),
    );
    expect(shown.replace(/\n +/g, ' ')).toContain(
      'a, b, c and 2 more: too many replicas, not a proof; proved for every replica count; proved in 1 other scenario',
    );
  });

  test('a proof with a frontier does not hide it', () => {
    const shown = verboseText(
      report({
        sets: [
          set({
            cells: [
              cell('storage/kept', 'scale-down', {
                exploration: { states: 1, transitions: 1, depth: 1, frontier: 5312 },
              }),
            ],
          }),
        ],
      }),
    );
    expect(shown).toContain('1 scenario (1 state), frontier 5,312');
    expect(shown).toContain('not every frontier empty');
  });

  test('a set for which nothing was asked is not proved', () => {
    expect(verboseText(report({ sets: [set({ cells: [] })] }))).toContain(
      'Exit 0: nothing is refuted, but nothing is proved either.',
    );
    expect(verboseText(report({ sets: [set({ cells: [] })] }), { palette: TAGS })).toContain(
      '<doubtful>  none of the selected guarantees applies to this StatefulSet, so nothing is proved</doubtful>',
    );
  });

  test('a run of hygiene rules alone does not say that no guarantee applies', () => {
    const diagnostic = { rule: 'hygiene/x', severity: 'warning' as const, message: 'no' };
    expect(
      verboseText(report({ sets: [set({ cells: [], onlyHygiene: true, diagnostics: [diagnostic] })] })),
    ).not.toContain('none of the selected guarantees');
  });

  test('a vacuous answer names the events that never happened', () => {
    const shown = only({ verdict: 'VACUOUS', witnesses: [{ name: 'a claim was deleted', reached: false }] });
    expect(shown).toContain(
      '<doubtful>VACUOUS</doubtful>  storage/kept  scale-down: never seen: a claim was deleted, not a proof',
    );
    expect(shown).not.toMatch(/PROVED|<good>/);
  });

  test('NOT MODELLED names the field', () => {
    const shown = only({ verdict: 'NOT MODELLED', claim: 'a sidecar with restartPolicy: Always is not modelled' });
    expect(shown).toContain(
      '<doubtful>NOT MODELLED</doubtful>  storage/kept  a sidecar with restartPolicy: Always is not modelled',
    );
    expect(shown).not.toMatch(/PROVED|<good>/);
  });

  test('an object that the API server refuses is shown as an error', () => {
    const shown = only({
      verdict: 'INVALID',
      diagnostic: {
        rule: 'manifest/invalid',
        severity: 'error',
        message: 'spec.selector does not match the template labels',
      },
    });
    expect(shown).toContain('<bad>INVALID</bad>');
    expect(shown).toContain('<bad>error[manifest/invalid]</bad>');
    expect(shown).toContain('storage/kept  the API server rejects the StatefulSet');
    expect(shown).not.toMatch(/PROVED|<good>/);
  });

  test('a refusal of the API server cannot be accepted', () => {
    const ending = (cells: Cell[]) =>
      verboseText(report({ sets: [set({ cells })], exitCode: 1 }))
        .trimEnd()
        .split('\n')
        .at(-1);
    const invalid = cell('rollout/admitted', 'static', { verdict: 'INVALID', exploration: undefined });
    expect(ending([invalid])).toBe('Exit 1: the API server rejects it: correct the manifest.');
    expect(ending([invalid, error])).toBe(
      'Exit 1: refuted: correct the manifest, or accept the finding with a reason.',
    );
  });

  test('a guarantee has the label of its worst scenario', () => {
    const cells = [
      cell('storage/kept', 'a'),
      cell('storage/kept', 'b', { verdict: 'BOUNDED', exploration: undefined }),
      { ...error, guarantee: 'storage/kept', scenario: 'c' },
    ];
    expect(verboseText(report({ sets: [set({ cells })], exitCode: 1 }))).toContain(
      'REFUTED  storage/kept  in c; bounded in 1 other scenario; proved in 1 other scenario',
    );
  });
});

test('a limit is short by default, and long if it fails the run', () => {
  const limits = report({ sets: [set({ cells: [limit] })] });
  expect(verboseText(limits)).toContain('to recover: kubectl delete pod db-2 -n prod');
  expect(verboseText(limits)).not.toContain('ImagePullBackOff');
  expect(verboseText(limits, { failOn: 'limit' })).toContain('ImagePullBackOff');
});

test('an accepted finding stays in the report with its reason', () => {
  const shown = verboseText(report({ sets: [set({ cells: [{ ...error, accepted: 'we boot it by hand' }] })] }));
  expect(shown).toContain('ACCEPTED  boot/completes  accepted: we boot it by hand');
  expect(shown).toContain('accepted[boot/completes]');
  expect(shown).toContain('1 accepted');
});

test('a mistake that many scenarios show is printed once, with the shortest counterexample', () => {
  const longer = {
    ...error,
    scenario: 'scale-up',
    counterexample: { ...error.counterexample!, timeline: { ...badRoll, steps: [...badRoll.steps, ...badRoll.steps] } },
  };
  const shown = verboseText(report({ sets: [set({ cells: [longer, error] })], exitCode: 1 }));
  expect(shown.match(/error\[boot\/completes\]/g)).toHaveLength(1);
  expect(shown).toContain('= scenario: bootstrap');
  expect(shown).toContain('= also in: scale-up');
});

test('the run of a scenario is preferred to that of a window, even if it is longer', () => {
  const { timeline } = error.counterexample;
  const short = {
    ...error,
    scenario: 'every replica count',
    counterexample: { ...error.counterexample, timeline: { ...timeline, steps: timeline.steps.slice(-1) } },
  };
  const shown = verboseText(report({ sets: [set({ cells: [short, { ...error, scenario: 'roll-image' }] })] }));
  expect(shown).toContain('= scenario: roll-image');
  expect(shown).toContain('= also in: every replica count');
});

test('a cause that breaks several guarantees is printed in full once', () => {
  const restart = {
    ...error,
    guarantee: 'boot/restarts',
    scenario: 'restart-all',
    diagnostic: { ...error.diagnostic!, rule: 'boot/restarts', message: 'nor does it boot again' },
  };
  const shown = verboseText(report({ sets: [set({ cells: [error, restart] })], exitCode: 1 }));
  expect(shown).toContain('error[boot/restarts]: nor does it boot again\n   = scenario: restart-all');
  expect(shown).toContain('= the same cause as boot/completes above, and the same help');
  expect(shown.match(/kubectl will say/g)).toHaveLength(1);
});

test('the report names the page of the worst rule, and none for unreadable input', () => {
  expect(verboseText(refuted)).toContain('\n\nmore about a finding: npx cdk8s-stateful explain boot/completes\n\n');
  expect(verboseText(report({ sets: [set({ cells: [cell('storage/kept', 'every replica count')] })] }))).not.toContain(
    'more about',
  );
  expect(
    verboseText(report({ diagnostics: [{ rule: 'manifest/syntax', severity: 'error', message: 'no' }] })),
  ).not.toContain('more about');
});

test('findings with the same words are printed once, with all their rules', () => {
  const as = (rule: string, advice: string) => ({
    ...limit,
    guarantee: rule,
    diagnostic: { ...limit.diagnostic, rule, advice },
  });
  const shown = verboseText(
    report({ sets: [set({ cells: [as('a/b', 'do'), as('c/d', 'do something else'), as('e/f', 'do')] })] }),
  );
  expect(shown).toContain('\nlimit[a/b, e/f]: ');
  expect(shown).toContain('\nlimit[c/d]: ');
});

test('a limit that no manifest of its kind avoids has one line, unless it fails the run', () => {
  const record = report({ sets: [set({ cells: [{ ...limit, everySet: true }] })] });
  expect(verboseText(record)).toContain(
    'limits that no manifest of this kind avoids:\n  rollout/recovers: after a bad image is taken back, one pod stays on it until somebody deletes the\n    pod\n\n',
  );
  expect(verboseText(record)).not.toContain('limit[');
  expect(verboseText(record, { failOn: 'limit' })).toContain('limit[rollout/recovers]');
  expect(
    verboseText(report({ sets: [set({ cells: [{ ...limit, everySet: true, accepted: 'we know' }] })] })),
  ).toContain('accepted because: we know');
});

test('a guarantee that is proved except for a limit counts as proved', () => {
  const ending = (...cells: Cell[]) =>
    verboseText(report({ sets: [set({ cells })] }))
      .trimEnd()
      .split('\n')
      .at(-1);
  expect(ending(limit)).toBe('Exit 0: nothing is proved, and what is refuted above does not fail this run.');
  expect(ending(limit, cell(limit.guarantee, 'every replica count'))).toBe(
    'Exit 0: proved, except for what is named above.',
  );
});

test('the ending is not repeated if the last step has it as a note', () => {
  const counterexample = { ...error.counterexample!, ending: badRoll.steps.at(-1)!.note! };
  const shown = verboseText(report({ sets: [set({ cells: [{ ...error, counterexample }] })], exitCode: 1 }));
  expect(shown).toContain('   so: the cluster does not recover from this by itself\n');
});

test('a run is shown whole up to the limit, and a longer one without its middle', () => {
  const run = (count: number) => {
    const steps = Array.from({ length: count }, (_, i) => step(i + 1, 'kubelet', `act ${i + 1}`, badRoll.start));
    const counterexample = { ...error.counterexample!, timeline: { ...badRoll, steps } };
    return verboseText(report({ sets: [set({ cells: [{ ...error, counterexample }] })], exitCode: 1 }));
  };
  expect(run(MAX_STEPS)).not.toContain('left out');
  expect(run(MAX_STEPS + 1)).toContain('...  1 step left out');
  expect(run(MAX_STEPS + 1)).toContain(`act ${MAX_STEPS + 1}`);
});

test('input that cannot be read is shown first, with its line', () => {
  const shown = verboseText(
    report({
      sets: [],
      exitCode: 2,
      diagnostics: [
        {
          rule: 'manifest/yaml',
          severity: 'error',
          message: 'this is not YAML',
          where: { file: 'dist/db.k8s.yaml', line: 2, column: 7 },
        },
      ],
    }),
    { source },
  );
  expect(shown).toMatch(
    /^error\[manifest\/yaml\]: this is not YAML\n {2}--> dist\/db.k8s.yaml:2:7\n {2}\|\n2 \| kind: StatefulSet\n {2}\| {7}\^{11}\n/,
  );
  expect(shown).toContain('Exit 2: some input cannot be read');
});

test('of a very long line only the part around the place is shown', () => {
  const where = { file: 'big.json', line: 1, column: 50_001 };
  const shown = verboseText(
    report({ sets: [], diagnostics: [{ rule: 'manifest/yaml', severity: 'error', message: 'bad', where }] }),
    { source: () => [`{${'a'.repeat(49_997)}, HERE: 1, ${'b'.repeat(50_000)}}`] },
  );
  const lines = shown.split('\n');
  const code = lines.findIndex((line) => line.startsWith('1 |'));
  expect(lines[code].length).toBeLessThanOrEqual(WIDTH);
  expect(lines[code].slice(lines[code + 1].indexOf('^')).startsWith('HERE')).toBe(true);
});

test('an exploration that answers several guarantees counts once in the states explored', () => {
  const shown = verboseText(
    report({
      explored: 2468,
      sets: [set({ cells: [cell('a/b', 'canary'), cell('c/d', 'canary'), cell('c/d', 'rollback')] })],
    }),
  );
  expect(shown).toContain('2 proved; 2,468 states explored');
});

test('every text of the user is escaped', () => {
  const everywhere = JSON.parse(JSON.stringify(refuted), (key, value) =>
    typeof value === 'string' && !['verdict', 'severity', 'formatVersion'].includes(key) ? HOSTILE : value,
  );
  const shown = verboseText(everywhere, { source: () => Array(10).fill(HOSTILE) });
  expect(shown).not.toMatch(/[\u0000-\u0009\u000b-\u001f\u007f-\u009f\u200b\u202e]/);
  expect(shown).not.toMatch(/^\s*::/m);
  expect(shown).not.toContain('##[');
});

const TAGS = Object.fromEntries(
  ['strong', 'faint', 'good', 'bad', 'doubtful'].map((name) => [
    name,
    (words: string) => `<${name}>${words}</${name}>`,
  ]),
) as unknown as Palette;

test('colours: good for proved, bad for refuted, doubtful for a limit', () => {
  const shown = verboseText(refuted, { source, palette: TAGS });
  expect(shown).toContain('<good>PROVED</good>');
  expect(shown).toContain('<bad>REFUTED</bad>');
  expect(shown).toContain('<doubtful>LIMIT</doubtful>');
  expect(shown).toContain('<bad>error[boot/completes]</bad>');
});
