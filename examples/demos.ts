/** What `npm start -- NAME` does for each example. Paths are relative to the root of the repository. */
import { APPS, type Example } from './apps';
import { REFUTED, type Refuted } from './refuted';
import { app as shop } from './shop/main';
import { Transcript } from './transcript';
import type { Terminal } from '../src/cli/output/terminal';

export interface Demo {
  readonly name: string;
  readonly steps: (transcript: Transcript) => void;
}

function appDemo({ name, app, replay }: Omit<Example, 'description'>): Demo {
  return {
    name,
    steps(transcript) {
      app.synth();
      transcript.passes(`prove examples/${name}/dist`);
      if (replay) transcript.passes(`replay examples/${name}/dist ${replay}`);
    },
  };
}

function refutedDemo({ name, scenario }: Refuted): Demo {
  const options = scenario ? ` --scenario ${scenario} --fail-on limit` : '';
  return {
    name,
    steps(transcript) {
      transcript.fails(`prove examples/refuted/${name}/broken.yaml${options}`);
      transcript.passes(`prove examples/refuted/${name}/fixed.yaml${options}`);
    },
  };
}

/** `plan` stops a change, and passes it once the example's keep.patch is merged. */
function stoppedMerge(name: string, change: string): Demo {
  return {
    name,
    steps: (transcript) =>
      transcript.inRepository(name, () => {
        transcript.git(change);
        transcript.fails('plan main');
        transcript.git('reset --hard');
        transcript.git('apply ../keep.patch');
        transcript.git('commit -am keep');
        transcript.git(change);
        transcript.passes('plan main');
      }),
  };
}

/** The examples of `plan` and `diagnose`. */
export const ACCIDENTS: readonly (Demo & { readonly verdict: string; readonly story: string })[] = [
  {
    ...stoppedMerge('flux', 'apply ../rename.patch'),
    verdict: 'STOPPED',
    story: 'a Kustomization is renamed, so Flux would delete the database',
  },
  {
    ...stoppedMerge('argo-cd', 'rm apps/wiki/namespace.yaml'),
    verdict: 'STOPPED',
    story: 'a Namespace looks redundant, but Argo CD would prune it with its claims',
  },
  {
    name: 'larger-claim',
    verdict: 'STOPPED',
    story: 'a claim template grows, so the API server would refuse the StatefulSet',
    steps(transcript) {
      transcript.fails('plan examples/changes/larger-claim/old.yaml examples/changes/larger-claim/new.yaml');
    },
  },
  {
    name: 'stuck-rollout',
    verdict: 'STUCK',
    story: 'an image has a typo, and correcting it is not enough',
    steps(transcript) {
      transcript.fails('diagnose examples/stuck-rollout/live.yaml');
      transcript.fails('diagnose examples/stuck-rollout/live.yaml --then examples/stuck-rollout/fixed.yaml');
    },
  },
];

export const DEMOS: readonly Demo[] = [
  appDemo({ name: 'shop', app: shop }),
  ...ACCIDENTS,
  ...APPS.map(appDemo),
  ...REFUTED.map(refutedDemo),
];

/** Returns the exit code: 0 if each command has passed or failed as the example intends. */
export function runDemo(name: string, terminal: Terminal): number {
  const demo = DEMOS.find((candidate) => candidate.name === name);
  if (demo === undefined) {
    terminal.error(
      `There is no example "${name}". Name one of these: ${DEMOS.map((known) => known.name).join(', ')}.\n`,
    );
    return 2;
  }
  const transcript = new Transcript(terminal);
  demo.steps(transcript);
  return transcript.isAsExpected ? 0 : 1;
}
