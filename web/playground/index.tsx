import { render } from 'preact';
import type { Example } from './example';
import { Playground } from './playground';
import { KNOWN_VERSIONS } from '../../src/kubernetes/version';

async function start(): Promise<void> {
  const examples = (await (await fetch('examples.json')).json()) as Example[];
  const chosen =
    examples.find(({ id }) => location.search === `?${id}`) ?? examples.find(({ id }) => id === 'boot-completes')!;
  const versions = KNOWN_VERSIONS.map((range) => /^\d+\.\d+/.exec(range)![0]).reverse();
  render(<Playground examples={examples} chosen={chosen} versions={versions} />, document.querySelector('main')!);
}

void start();
