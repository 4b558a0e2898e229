/** Why a value of a chart is left out, by its path. The first match counts. */
const reasons: readonly [RegExp, string][] = [
  [/(^|\.)tls\./, 'You provide the certificate, or cert-manager does: `stack.deploy.operators`.'],
  [
    new RegExp(
      String.raw`(^|\.)(password|existingSecret|usersExistingSecret|existingSecretPasswordKey|` +
        String.raw`passwordKey|aclUsers|aclConfig|acl)(\.|$)`,
      'i',
    ),
    'Users get new passwords. To keep the old one, put it into `secrets/app`.',
  ],
  [/(^|\.)auth\./, 'Each role has a user with a password.'],
  [/(masterSet|masterName|primarySet|primaryName)$/, 'The Sentinels call it `primary`: change that in your clients.'],
  [
    new RegExp(
      String.raw`sentinel\.(downAfterMilliseconds|failoverTimeout|parallelSyncs|` +
        'getMasterTimeout|automateClusterRecovery|.*[tT]imeout.*)$',
    ),
    '`stack.profile` decides how soon a failover starts.',
  ],
  [
    /(^|\.)image\.|imageRegistry|imagePullSecrets|pullPolicy/,
    'Official images are used. Set `stack.deploy.image` for another one.',
  ],
  [/(persistence|dataStorage)\.enabled$/, 'Data is kept. Set `stack.cache` if it may be lost.'],
  [/storageClass|className$/, 'Set `storage.class` in the values of `rediscue render helm`.'],
  [/(persistence|dataStorage|persistentVolumeClaim\w*|volumePermissions)\b/, 'Each server has a volume of its own.'],
  [
    /nodeSelector|tolerations|affinity|topologySpread|priorityClass|runtimeClass/i,
    'Set where pods run in the values of `rediscue render helm`.',
  ],
  [/resources/i, 'Requests follow from `stack.deploy.memory`.'],
  [/metrics\.|serviceMonitor|prometheusRule/i, '`stack.deploy.monitoring` renders the monitoring.'],
  [/[pP]robe/, 'Probes judge what the server answers.'],
  [/securityContext|serviceAccount|rbac|networkPolicy|psp|podSecurity/i, "Pods have no rights that they don't need."],
  [
    /pdb\b|updateStrategy|podManagementPolicy|terminationGracePeriod|minReadySeconds/i,
    'Updates move one server at a time.',
  ],
  [/extraFlags|disableCommands|configuration$|existingConfigmap/i, 'Write what you need as `stack.directives`.'],
  [
    /service\.|externalAccess|useHostnames|containerPorts|ingress/i,
    'Clients connect inside the cluster, by the names of the pods.',
  ],
  [/autoscaling|hpa/i, 'The number of servers is fixed: Sentinels must know them all.'],
  [/override$|labels$|annotations$/i, 'Names and labels follow from `stack.deploy.name`.'],
];

export const reasonFor = (path: string): string =>
  reasons.find(([form]) => form.test(path))?.[1] ?? 'Rediscue has nothing like it.';
