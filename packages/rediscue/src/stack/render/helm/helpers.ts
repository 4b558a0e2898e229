import type { Deployment } from '../deployment.ts';
import { quantity } from '../kubernetes/quantity.ts';

/**
 * The name of all objects. A dependency adds its own name to that of the release, which belongs to the app. Another name
 * would mean other, empty volumes, so servers that run under the name of the release keep it. 43 letters leave room for
 * the longest suffix in the name of a StatefulSet.
 */
export const helpersText = `\
{{- define "rediscue.name" -}}
{{- if .Values.fullnameOverride -}}
{{- .Values.fullnameOverride -}}
{{- else if or .Values.useReleaseName (not (contains "/charts/" .Template.BasePath)) -}}
{{- .Release.Name -}}
{{- else -}}
{{- $own := printf "%s-%s" .Release.Name .Chart.Name | lower | trunc 43 | trimSuffix "-" -}}
{{- $plain := lookup "apps/v1" "StatefulSet" .Release.Namespace .Release.Name -}}
{{- $isOurs := contains "/etc/rediscue/start-node.sh" (toJson $plain) -}}
{{- $isNew := not (lookup "apps/v1" "StatefulSet" .Release.Namespace $own) -}}
{{- ternary .Release.Name $own (and $isOurs $isNew) -}}
{{- end -}}
{{- end -}}
`;

/** `maxmemory` is in the rendered redis.conf. With a lower limit, the kernel would kill a server that is getting full. */
export const checksText = ({ memoryBytes }: Deployment): string => `\
{{- $limit := dig "limits" "memory" "${quantity(memoryBytes)}" (.Values.resources | default (dict)) | toString -}}
{{- $mebibytes := mul (regexFind "^[0-9]+" $limit | atoi) (ternary 1024 1 (hasSuffix "Gi" $limit)) -}}
{{- if lt $mebibytes ${Math.floor(memoryBytes / 1024 ** 2)} -}}
{{- fail "resources.limits.memory is too low: maxmemory is set for ${quantity(memoryBytes)}. Lower stack.deploy.memory in rediscue.yaml, and render again." -}}
{{- end -}}
Redis runs as {{ include "rediscue.name" . }}. Give the pods of your app the label {{ include "rediscue.name" . }}-client: "true".
`;
