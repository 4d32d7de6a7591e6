/** The checks of each commit: `.ci/run`, and a job of each pull request for each part. */
import type { Part, Suite } from './part';
import { read } from '../files';

const SLOW_TESTS: readonly string[] = JSON.parse(read('projenrc/slow-tests.json'));

const PARTS: readonly Part[] = [
  { name: 'generated', needs: [], isCompiled: true, commands: ['npm run -s generate -- --check'] },
  { name: 'check', needs: ['shellcheck'], commands: ['npm run check'] },
  {
    name: 'lint',
    needs: ['actionlint', 'shellcheck', 'go'],
    commands: [
      'actionlint',
      'cd test/fixture/client && export CGO_ENABLED=0 && test -z "$(gofmt -l .)" && go vet -trimpath . && go test -trimpath .',
      'test -z "$(gofmt -l test/add-ons/programs test/application/drivers test/tools/flux-ssa)"',
    ],
  },
  {
    name: 'readme',
    needs: [],
    commands: [
      'npm start',
      'mkdir -p dist/bin && for each in node npm git sh; do ln -sf "$(command -v $each)" dist/bin; done',
      'export PATH="$PWD/dist/bin" && npm test',
    ],
  },
  {
    name: 'slow',
    needs: [],
    commands: [`npm test -- --runTestsByPath ${SLOW_TESTS.map((path) => `test/${path}`).join(' ')}`],
  },
  {
    name: 'extended',
    needs: ['busybox', 'curl', 'kustomize', 'openssl', 'python'],
    isParallel: true,
    isPrecompiled: true,
    files: ['**/*.extended.ts', 'platforms/@(copy-passwords|no-proxy).suite.ts', 'released/!(variations).suite.ts'],
  },
  {
    name: 'data',
    needs: ['helm', 'kustomize'],
    hasOutsideData: true,
    isParallel: true,
    isPrecompiled: true,
    files: ['input/units.suite.ts', 'manifest/public.suite.ts', 'prove/rollout-status.suite.ts'],
  },
  {
    name: 'start',
    needs: ['nodes', 'go'],
    files: ['engines/postgresql/engine.suite.ts'],
    only: '^(the example starts|no fault)',
    env: { NODES_TIMEOUT: '180' },
    testMinutes: 10,
    isPrecompiled: true,
  },
];

export const COMMIT: Suite = {
  name: 'commit',
  checks: '[the checks of each commit](#each-commit), which `.ci/run` runs',
  minutes: 30,
  parts: PARTS,
};
