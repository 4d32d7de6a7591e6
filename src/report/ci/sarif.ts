import type { Alert, Alerts, Digest } from './alerts';
import { fingerprintsOf, relative, sentences } from './alerts';
import { editedAt, type Location } from '../../manifest/diagnostic';
import { stableJson } from '../json';

/** Gives the title of a rule. */
export type TitleOf = (rule: string) => string;

/** The most results that GitHub accepts in one run. */
const MOST_RESULTS = 25_000;

/**
 * SARIF 2.1.0, as code scanning of GitHub reads it
 * (docs.github.com, "SARIF support for code scanning").
 */
export function sarif({ command, version, alerts, undecided }: Alerts, titleOf: TitleOf, digest: Digest): string {
  const shown = alerts.slice(0, MOST_RESULTS);
  const fingerprints = fingerprintsOf(shown, digest);
  const rules = [...new Set(shown.map(({ rule }) => rule))].sort();
  return stableJson({
    $schema: 'https://json.schemastore.org/sarif-2.1.0.json',
    version: '2.1.0',
    runs: [
      {
        tool: { driver: { name: 'cdk8s-stateful', version, rules: rules.map((id) => ruleOf(id, titleOf(id))) } },
        automationDetails: { id: `cdk8s-stateful/${command}/` },
        columnKind: 'utf16CodeUnits',
        invocations: [
          {
            executionSuccessful: true,
            toolExecutionNotifications: undecided.map((text) => ({ level: 'warning', message: messageOf(text) })),
          },
        ],
        results: shown.map((alert, i) => ({
          ...resultOf(alert),
          ruleIndex: rules.indexOf(alert.rule),
          partialFingerprints: { primaryLocationLineHash: fingerprints[i] },
        })),
      },
    ],
  });
}

const ruleOf = (id: string, title: string): object => ({
  id,
  shortDescription: { text: title },
  fullDescription: { text: title },
  help: { text: id.startsWith('plan/') ? title : `${title}. More: npx cdk8s-stateful explain ${id}` },
});

function resultOf(alert: Alert): object {
  const { rule, level, where, steps, accepted, acceptedAt } = alert;
  const locations = where === undefined ? [] : [sarifLocation(where)];
  return {
    ruleId: rule,
    level,
    message: messageOf(sentences(alert)),
    locations,
    ...(steps.length === 0 ? {} : { codeFlows: [{ threadFlows: [{ locations: steps.map(stepAt(locations)) }] }] }),
    ...(accepted === undefined
      ? {}
      : {
          suppressions: [
            {
              kind: acceptedAt === undefined ? 'inSource' : 'external',
              justification: accepted,
              ...(acceptedAt === undefined ? {} : { location: sarifLocation(acceptedAt) }),
            },
          ],
        }),
  };
}

const stepAt =
  ([location]: readonly object[]) =>
  (step: string): object => ({
    location: { ...location, message: messageOf(step) },
  });

function sarifLocation(where: Location): object {
  const { construct } = where;
  const { file, line, column } = editedAt(where);
  return {
    physicalLocation: {
      artifactLocation: { uri: uriOf(file) },
      region: { startLine: line, startColumn: column, endLine: line, endColumn: column + 1 },
    },
    ...(construct === undefined ? {} : { logicalLocations: [{ fullyQualifiedName: construct }] }),
  };
}

/** A path from the root of the repository, or an absolute one outside of it. */
function uriOf(file: string): string {
  const path = relative(file.replaceAll('\\', '/'));
  return `${path.startsWith('/') ? 'file://' : ''}${path.split('/').map(encodeURIComponent).join('/')}`;
}

/**
 * Escapes braces with a number, which are placeholders, and brackets before parentheses, which are links (SARIF 2.1.0,
 * 3.11.5 and 3.11.6).
 */
const messageOf = (text: string): object => ({
  text: text
    .replace(/\{(\d+)\}/g, '{{$1}}')
    .replace(/\[[^\]]*\]?\(?/g, (part) => (part.endsWith('](') ? part.replaceAll('[', '\\[') : part)),
});
