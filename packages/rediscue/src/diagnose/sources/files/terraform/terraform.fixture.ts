import { filesOf } from '../files.fixture.ts';
import { terraformReader } from './index.ts';

export const read = (texts: Record<string, string>) => {
  const files = filesOf(texts);
  return terraformReader.read(
    files.paths.filter((path) => terraformReader.detect(path)),
    files,
  );
};

/** Variables of all programs as `program NAME=value <from> file:line`. */
export const variables = (texts: Record<string, string>) =>
  (read(texts).programs ?? []).flatMap(({ name, variant, layers }) =>
    layers.flatMap((layer) =>
      layer.variables.map(
        ({ name: key, value, from, place }) =>
          `${variant === null ? '' : `${variant}: `}${name} ` +
          `${key}=${value}${from ? ` <${from.what} ${from.place?.file ?? ''}:${from.place?.line ?? ''}>` : ''} ` +
          `${place.file}:${place.line}`,
      ),
    ),
  );

/** A Cloud Run service with these lines in its container. */
export const run = (lines: string, name = 'api') =>
  `resource "google_cloud_run_v2_service" "${name}" {\n  template {\n    containers {\n      image = "api:1"\n` +
  `${lines}\n    }\n  }\n}\n`;
export const env = (name: string, value: string) =>
  `      env {\n        name  = "${name}"\n        value = ${value}\n      }`;
