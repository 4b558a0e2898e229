import type { AlertChannel } from '../../../config/schema/index.ts';
import { alertName, alertRules, subjectLabels } from '../../../diagnose/judge/causes/alerts/index.ts';
import type { Deployment } from '../deployment.ts';
import type { Format, RenderedFile } from '../format.ts';
import { secretsIgnored } from '../passwords.ts';
import { yamlText } from '../yaml.ts';

const kinds = ['page', 'ticket'] as const;

/** The secret files that receivers read. */
export const channelSecrets = kinds.map((kind) => `alerts-${kind}`);

export const alertmanager: Format = {
  name: 'alertmanager',
  what: 'Alertmanager: who gets which alert, and one message for one fault',
  folder: 'deploy/monitoring',
  render: (deployment) => ({
    files: [...alertmanagerFiles(deployment), secretsIgnored],
    byHand: receiversByHand(deployment),
    next: ['amtool check-config deploy/monitoring/alertmanager/alertmanager.yml'],
  }),
};

/** The source of a channel's address or key. */
type Settings = (file: string) => Record<string, unknown>;

const title = '{{ template "rediscue.title" . }}';
const text = '{{ template "rediscue.text" . }}';

/**
 * The receiver of each channel. Addresses contain keys, so they are in files. Mattermost accepts the format of Slack.
 */
const channels: Readonly<Record<AlertChannel, { settings: Settings; needs: string }>> = {
  slack: {
    settings: (file) => ({ slack_configs: [{ api_url_file: file, send_resolved: true, title, text }] }),
    needs: 'the URL of an incoming webhook of Slack',
  },
  mattermost: {
    settings: (file) => ({ slack_configs: [{ api_url_file: file, send_resolved: true, title, text }] }),
    needs: 'the URL of an incoming webhook of Mattermost',
  },
  discord: {
    settings: (file) => ({ discord_configs: [{ webhook_url_file: file, send_resolved: true, title, message: text }] }),
    needs: 'the URL of a webhook of Discord',
  },
  teams: {
    settings: (file) => ({ msteamsv2_configs: [{ webhook_url_file: file, send_resolved: true, title, text }] }),
    needs: 'the URL of a workflow of Teams that posts webhook alerts to a channel',
  },
  pagerduty: {
    settings: (file) => ({ pagerduty_configs: [{ routing_key_file: file, send_resolved: true, description: title }] }),
    needs: 'an integration key of PagerDuty (Events API v2)',
  },
  webhook: {
    settings: (file) => ({ webhook_configs: [{ url_file: file, send_resolved: true }] }),
    needs: 'the URL that alerts are posted to',
  },
};

export const receiversByHand = ({ alerts }: Deployment): string[] =>
  kinds.map((kind) => `Write ${channels[alerts[kind]].needs} into secrets/alerts-${kind}.`);

export const alertmanagerFiles = (deployment: Deployment): RenderedFile[] => [
  { path: 'alertmanager/alertmanager.yml', text: configuration(deployment) },
  { path: 'alertmanager/message.tmpl', text: message },
  ...channelSecrets.map((name) => ({
    path: `secrets/${name}`,
    text: '',
    secret: true as const,
    mounted: true as const,
  })),
];

function configuration({ alerts }: Deployment): string {
  const all = Object.values(alertRules).flat();
  return yamlText(
    {
      global: { resolve_timeout: '1m' },
      templates: ['message.tmpl'],
      route: {
        // Alerts that need no message are only shown in Alertmanager.
        receiver: 'log',
        group_by: ['group', 'host'],
        routes: [
          {
            matchers: ['wake="page"'],
            receiver: 'page',
            group_wait: '5s',
            group_interval: '30s',
            repeat_interval: '1h',
          },
          {
            matchers: ['wake="ticket"'],
            receiver: 'ticket',
            group_wait: '30s',
            group_interval: '5m',
            repeat_interval: '1d',
          },
        ],
      },
      inhibit_rules: [
        ...all
          .filter(({ silences }) => silences !== undefined)
          .map((rule) => ({
            source_matchers: [`alertname="${alertName(rule)}"`],
            target_matchers: [`alertname!="${alertName(rule)}"`],
            equal: [rule.silences],
          })),
        // A more severe alert replaces the lighter one about the same fault.
        ...all.flatMap((rule) => {
          const milder = all.find(({ id }) => id === rule.worsens);
          if (milder === undefined) return [];
          const shared = subjectLabels[rule.about].filter((label) => subjectLabels[milder.about].includes(label));
          return [
            {
              source_matchers: [`alertname="${alertName(rule)}"`],
              target_matchers: [`alertname="${alertName(milder)}"`],
              equal: shared,
            },
          ];
        }),
        {
          source_matchers: ['severity="critical"'],
          target_matchers: ['severity="warning"'],
          equal: ['alertname', 'group', 'host', 'instance', 'mountpoint'],
        },
      ],
      receivers: [
        ...kinds.map((kind) => ({ name: kind, ...channels[alerts[kind]].settings(`/run/secrets/alerts-${kind}`) })),
        { name: 'log' },
      ],
    },
    'Written by `rediscue render`. Who is woken is set in rediscue.yaml: stack.deploy.alerts.',
  );
}

/**
 * The message states the problem and the next step. The service adds times and links. While one alert of a group still
 * fires, the message also has those that were resolved since the last one.
 */
const message = `{{ define "rediscue.title" }}{{ $alerts := .Alerts.Firing }}\
{{ if not $alerts }}Resolved: {{ $alerts = .Alerts.Resolved }}{{ end }}\
{{ with index $alerts 0 }}{{ .Annotations.summary }}{{ end }}\
{{ if gt (len $alerts) 1 }} ({{ len $alerts }} alerts){{ end }}{{ end }}

{{ define "rediscue.text" }}{{ range .Alerts.Firing }}{{ .Annotations.summary }}
{{ with .Annotations.limit }}Limit: {{ . }}. {{ end }}{{ with .Annotations.cause }}Cause: {{ . }}. {{ end }}\
Since {{ .StartsAt.UTC.Format "2006-01-02 15:04:05" }} UTC.
{{ with .Annotations.next }}Next: {{ . }}
{{ end }}{{ end }}{{ range .Alerts.Resolved }}Resolved: {{ .Annotations.summary }}
{{ end }}{{ end }}
`;
