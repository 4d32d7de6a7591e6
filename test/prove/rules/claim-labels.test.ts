import { changed, findings } from './sound';

const rule = 'hygiene/claim-labels';
const labelled = (labels: string) =>
  changed(['  - metadata: {name: data}\n', `  - metadata: {name: data, labels: {${labels}}}\n`]);

describe(rule, () => {
  it.each([
    'helm.sh/chart: db-3.1.0',
    'app.kubernetes.io/version: "17.2"',
    'app: db, chart: db-0.1.2',
    'version: v2.10.0',
  ])('reports {%s} on a claim template', (labels) => {
    expect(findings(labelled(labels))).toEqual([
      expect.stringMatching(
        /^hygiene\/claim-labels warning 29:\d+ the volumeClaimTemplate data of StatefulSet db has \S+ among/,
      ),
    ]);
  });

  it.each(['app: db', 'helm.sh/chart: db', 'app.kubernetes.io/name: db-3.1', 'version: stable'])(
    'accepts {%s}',
    (labels) => {
      expect(findings(labelled(labels))).toEqual([]);
    },
  );

  it('reports annotations too, and checksums of the configuration', () => {
    const annotated = changed([
      '  - metadata: {name: data}\n',
      '  - metadata: {name: data, annotations: {checksum/config: 4f2a}}\n',
    ]);
    expect(findings(annotated)).toEqual([
      expect.stringContaining('StatefulSet db has checksum/config among its annotations'),
    ]);
  });
});
