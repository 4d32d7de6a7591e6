import { ApiObject, ApiObjectMetadata } from 'cdk8s';
import { Construct } from 'constructs';
import { Alert } from './alerts';
import { runbookAnnotations } from './runbook';
import { plainObject } from '../render/plain-object';
import { refuse } from '../validation/refuse';

export const MONITORING = 'monitoring.coreos.com/v1';

/** Options of the objects for the Prometheus operator. */
export interface PrometheusOptions {
  /**
   * The labels by which your Prometheus selects the object. Prometheus silently ignores an object without them. With
   * kube-prometheus-stack, write `{ release: NAME }` with the name of its Helm release.
   *
   * @default - only the labels of the database or workload
   */
  readonly labels?: { [key: string]: string };

  /**
   * Only for `addAlerts`: the address of your copy of the manual's page "On call". The `runbook_url` of each alert is
   * this address with the anchor of its section.
   *
   * @default - the page in the repository of this library
   */
  readonly runbookUrl?: string;
}

interface Rule {
  /** It has the name of the database or workload. */
  readonly metadata: ApiObjectMetadata;
  /** The first word of each summary. */
  readonly kind: string;
  readonly runbookUrl?: string;
}

/** @param alerts is called at synthesis */
export function prometheusRule(
  scope: Construct,
  { metadata, kind, runbookUrl }: Rule,
  alerts: () => Alert[],
): ApiObject {
  if (runbookUrl !== undefined && !/^https?:\/\/[^\s#{}]+$/.test(runbookUrl)) {
    refuse(
      scope,
      `runbookUrl is '${runbookUrl}'`,
      'the alerts would not lead to their sections',
      "Write the address of a page, without '#', such as 'https://wiki.example.com/on-call'",
    );
  }
  const { name, namespace } = metadata;
  const ruleOf = ({ summary, isCritical, ...rule }: Alert): object => ({
    ...rule,
    labels: { severity: isCritical ? 'critical' : 'warning' },
    annotations: { summary: `${kind} ${name}: ${summary}.`, ...runbookAnnotations(rule.alert, namespace, runbookUrl) },
  });
  return plainObject(scope, 'Alerts', MONITORING, 'PrometheusRule', metadata, () => ({
    groups: [{ name, rules: alerts().map(ruleOf) }],
  }));
}
