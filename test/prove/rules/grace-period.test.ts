import { changed, findings } from './sound';

describe('hygiene/grace-period', () => {
  it('reports 0 seconds', () => {
    expect(findings(changed(['PeriodSeconds: 60', 'PeriodSeconds: 0']))).toEqual([
      'hygiene/grace-period error 11:7 the pods of StatefulSet db have terminationGracePeriodSeconds 0: every delete is a force delete',
    ]);
  });

  it('reports less than the default for a database with a claim', () => {
    const postgres = (seconds: number) =>
      findings(
        changed(
          ['PeriodSeconds: 60', `PeriodSeconds: ${seconds}`],
          ['registry.example:5000/db:17.2', 'our-postgres:17.2'],
        ),
      );
    expect(postgres(10)).toEqual([
      'hygiene/grace-period warning 11:7 postgresql in StatefulSet db has 10 seconds to shut down, and may need more',
    ]);
    expect(postgres(30)).toEqual([]);
  });

  it('accepts 1 second for other images, and the default', () => {
    expect(findings(changed(['PeriodSeconds: 60', 'PeriodSeconds: 1']))).toEqual([]);
    expect(findings(changed(['      terminationGracePeriodSeconds: 60\n', '']))).toEqual([]);
  });
});
