import { mutantsOf } from './program';

/** Mutants of defaults and warnings. */
export const DEFAULTS = [
  ...mutantsOf('src/admission/fill.ts', [
    ['SetDefaults_StatefulSet: replicas', '{ replicas: 1, revisionHistoryLimit: 10 }', '{ revisionHistoryLimit: 10 }'],
    ['SetDefaults_StatefulSet: revisionHistoryLimit', '{ replicas: 1, revisionHistoryLimit: 10 }', '{ replicas: 1 }'],
    [
      'SetDefaults_StatefulSet: revisionHistoryLimit 0 is none',
      'withDefaults(withPointerDefaults(written, { replicas: 1, revisionHistoryLimit: 10 }),',
      'withDefaults(withDefaults(written, { replicas: 1, revisionHistoryLimit: 10 }),',
    ],
    ['SetDefaults_StatefulSet: podManagementPolicy empty', "{ podManagementPolicy: 'OrderedReady' });", '{});'],
    [
      'SetDefaults_StatefulSet: whenDeleted',
      "{ whenDeleted: 'Retain', whenScaled: 'Retain' }",
      "{ whenScaled: 'Retain' }",
    ],
    [
      'SetDefaults_StatefulSet: whenScaled',
      "{ whenDeleted: 'Retain', whenScaled: 'Retain' }",
      "{ whenDeleted: 'Retain', whenScaled: 'Delete' }",
    ],
    ['SetDefaults_StatefulSet: partition', ': { partition: 0 }) : block', ': {}) : block'],
    ['SetDefaults_StatefulSet: a block for any strategy', "(text(written, 'type') === '' ? {} : undefined)", '{}'],
    [
      'SetDefaults_StatefulSet: no block without a strategy',
      "(text(written, 'type') === '' ? {} : undefined)",
      'undefined',
    ],
    [
      'dropStatefulSetDisabledFields',
      'maxUnavailable && most !== undefined ? filled : rest',
      'most !== undefined ? filled : rest',
    ],
    ['claim templates have a kind', "{ kind: 'PersistentVolumeClaim', apiVersion: 'v1', ...claim }", 'claim'],
    [
      'SetDefaults_PersistentVolumeClaim: phase',
      "withDefaults(object(claim, 'status'), { phase: 'Pending' })",
      "object(claim, 'status')",
    ],
    [
      'SetDefaults_PersistentVolumeClaimSpec: volumeMode',
      "return withPointerDefaults(spec, { volumeMode: 'Filesystem' });",
      'return spec;',
    ],
    ['SetDefaults_PodSpec: dnsPolicy', "dnsPolicy: 'ClusterFirst', ", ''],
    ['SetDefaults_PodSpec: restartPolicy', "restartPolicy: 'Always', ", ''],
    ['SetDefaults_PodSpec: schedulerName', ", schedulerName: 'default-scheduler'", ''],
    ['SetDefaults_PodSpec: securityContext', '{ securityContext: {}, ', '{ '],
    ['SetDefaults_PodSpec: terminationGracePeriodSeconds', ', terminationGracePeriodSeconds: 30', ''],
    [
      'SetDefaults_PodSpec: a grace period of 0 is none',
      'spec = withPointerDefaults(spec, { securityContext',
      'spec = withDefaults(spec, { securityContext',
    ],
    [
      'SetDefaults_Container: imagePullPolicy',
      "? 'Always' : 'IfNotPresent',\n    terminationMessagePath",
      "? 'IfNotPresent' : 'IfNotPresent',\n    terminationMessagePath",
    ],
    [
      'ParseImageName: every image is the latest',
      "return tag === 'latest' || (tag === undefined && digest === undefined);",
      'return true;',
    ],
    ['SetDefaults_Container: terminationMessagePath', "    terminationMessagePath: '/dev/termination-log',\n", ''],
    ['SetDefaults_Container: terminationMessagePolicy', "    terminationMessagePolicy: 'File',\n", ''],
    [
      'SetDefaults_Container: protocol',
      "(port) => withDefaults(port, { protocol: 'TCP' }));\n  container",
      '(port) => port);\n  container',
    ],
    ['SetDefaults_Probe: timeoutSeconds', '{ timeoutSeconds: 1, ', '{ '],
    ['SetDefaults_Probe: failureThreshold', ', failureThreshold: 3 }', ' }'],
    ['SetDefaults_HTTPGetAction: scheme', "{ path: '/', scheme: 'HTTP' }", "{ path: '/' }"],
    ['SetDefaults_Volume: emptyDir', '{ ...written, emptyDir: {} } as JsonObject', 'written'],
    ['SetDefaults_HostPathVolumeSource: type', "withPointerDefaults(source, { type: '' })", 'source'],
    ['SetDefaults_Service: sessionAffinity', "{ sessionAffinity: 'None', type", '{ type'],
    ['SetDefaults_Service: type', ", type: 'ClusterIP' }", ' }'],
    ['SetDefaults_Service: targetPort', ", { targetPort: number(port, 'port') }", ', {}'],
    ['SetDefaults_Service: internalTrafficPolicy', "{ internalTrafficPolicy: 'Cluster' }", '{}'],
    ['SetDefaults_Service: externalTrafficPolicy for all', 'if (isExternal) spec', 'if (true) spec'],
  ]),
  ...mutantsOf('src/admission/warnings.ts', [
    [
      'WarningsOnCreate: a negative revisionHistoryLimit',
      'limit !== undefined && limit < 0',
      'limit !== undefined && limit < -9',
    ],
    [
      'warningsForPodSpecAndMeta: fractions of bytes',
      "['memory', 'ephemeral-storage'].flatMap",
      "['ephemeral-storage'].flatMap",
    ],
    [
      'warningsForPodSpecAndMeta: fractions in requests',
      "flatMap((name) => ['limits', 'requests']",
      "flatMap((name) => ['limits']",
    ],
    [
      'warningsForPodSpecAndMeta: a null labelSelector of a spread',
      "if (objectIf(constraint, 'labelSelector') === undefined) { warnings",
      'if (false) { warnings',
    ],
    [
      'warningsForPodSpecAndMeta: two equal ports',
      'return [warningAt(path, `duplicate port definition with ${other.path}`)];',
      'return [];',
    ],
    [
      'WarningsOnUpdate: templates that stay are warned of',
      'const isChanged = old === undefined || number(',
      'const isChanged = true || number(',
      'no recorded set that is updated has a template to warn of',
    ],
    [
      'WarningsOnCreate: of no template',
      'const isChanged = old === undefined || number(',
      'const isChanged = old !== undefined && number(',
    ],
  ]),
];
