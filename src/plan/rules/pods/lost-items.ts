/** Environment variables and ports that disappear: if the old manifest has one twice, `kubectl apply` removes both. */
import { ruleFor } from '../rule';
import { podSpec } from '../../../manifest/workloads';
import { detail, listed } from '../details';

const LISTS = ['env', 'ports'] as const;

const itemNames = (items: readonly { readonly name?: string }[] = []): string[] =>
  items.flatMap(({ name }) => name || []);

export const lostItems = ruleFor(['updated'], ({ manifest, after }) => {
  const storedContainers = after.manifest.object.spec.template.spec.containers;
  const lost: string[] = [];
  for (const container of podSpec(manifest.raw).containers) {
    const stored = storedContainers.find(({ name }) => name === container.name);
    for (const list of LISTS) {
      const kept = new Set(itemNames(stored?.[list]));
      lost.push(...itemNames(container[list]).filter((name) => !kept.has(name)));
    }
  }
  if (lost.length === 0) return undefined;
  return {
    rule: 'lost-items',
    headline: 'BREAKS',
    fails: true,
    details: [
      detail('missing', `${listed([...new Set(lost)])}: the old manifest has it twice, so kubectl apply removes both`),
      detail('instead', 'apply the new manifest a second time, which adds it again'),
    ],
  };
});
