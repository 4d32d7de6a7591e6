/**
 * The edits after which the ticks about outages may stay, each with its reason. A pattern sees the kind, the name and
 * the path of the part that is removed or altered: `Service db .spec.ports`. The path of a whole object is empty.
 */
export const HARMLESS: readonly (readonly [edit: RegExp, reason: string])[] = [
  [
    /^\S+ \S+ \.metadata(?:\.name|\.namespace|\.labels.*)?$|jobTemplate\.metadata|\]\.(?:apiVersion|kind)$/,
    'another name or namespace is the same as the removal of the object, and nothing reads the rest',
  ],
  [
    /\.annotations$|\.annotations\.(?!cdk8s-stateful\/(?:guarantees|failover|engine))/,
    'these annotations describe the object for `plan` and for other tools. The facts are read from the pods',
  ],
  [
    /^(?:Job|NetworkPolicy|ServiceAccount) |^\S+ db-(?:accounts|record)\S* |^Role(?:Binding)? db-pooler|roleRef\.(?:apiGroup|kind)/,
    'without them, the database does not start or lets nobody in, which is no matter of an outage',
  ],
  [
    /\.(?:resources|securityContext|ports|\w+Probe|lifecycle|volumeMounts|volumes\[(?!data\])|serviceName|podManagementPolicy|immutable)/,
    'the lines begin with pods that are ready, and the search and the rules judge whether they become so',
  ],
  [
    /\.(?:imagePullPolicy|terminationMessagePolicy|automountServiceAccountToken|dnsPolicy|enableServiceLinks|hostNetwork|restartPolicy|setHostnameAsFQDN|terminationGracePeriodSeconds|minReadySeconds|strategy)\b/,
    'no fact depends on these fields. A grace period counts only beside a long preStop',
  ],
  [/^StatefulSet \S+ \S+containers\[db\]\.name$|labels\.cdk8s-stateful\/cluster$/, 'the pods stay the same members'],
  [
    /\.(?:selector|labelSelector)\.matchLabels\.|^Service \S+ \.spec\.selector\.(?!cdk8s-stateful\/role)|^\w+ db\S* \.spec\.selector(?:\.matchLabels)?$/,
    'a selector without one of its labels still selects the pods. The API server refuses a workload whose selector does not',
  ],
  [
    /\.affinity\b|\[ScheduleAnyway\]/,
    'the lines about zones rest on the required spread, and on no rule about nodes and no preference',
  ],
  [/^Deployment \S+ \S+\.maxSkew$/, 'the API server refuses a `maxSkew` that is missing or 0'],
  [/^PodDisruptionBudget \S+ (?:\.spec(?:\.selector.*)?)?$/, 'without a budget, each drain ends'],
  [
    /^Service (?!db-read-write|db-client)|^Service \S+ \.spec\.type$/,
    'writers do not use that Service, or cannot connect even before an outage',
  ],
  [
    /^CronJob \S+ \.spec\.(?:concurrencyPolicy|startingDeadlineSeconds|jobTemplate\.spec\.(?:activeDeadlineSeconds|podFailurePolicy|template\.spec\.(?:(?:initC|c)ontainers|volumes)))/,
    'the tick assumes that each backup arrives in time, and `diagnose` reads whether it has',
  ],
  [
    /^ConfigMap db-pooler|^Deployment \S+ \.spec\.template\.spec\.(?:containers|volumes|serviceAccountName)/,
    'a pooler that does not work stops the clients even before an outage',
  ],
  [
    /containers\[db\]\.(?:image|env\[KAFKA_CONTROLLER_QUORUM_VOTERS\]\.value)$/,
    'the tick assumes that the pods have joined one cluster, or that they do as declared',
  ],
];
