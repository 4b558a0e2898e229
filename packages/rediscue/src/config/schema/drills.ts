import { z } from 'zod';
import { commandLine, text } from './text.ts';

const server = 'a host, or a server such as 10.0.1.5:6379';
const servers = `a list: each is ${server}`;

const command = () => commandLine('./zone.sh cut');

/** `drills` */
export const Drills = z
  .strictObject(
    {
      cut: command()
        .optional()
        .meta({
          description:
            'Cuts the network between the servers in $REDISCUE_SERVERS and all others, ' +
            'for `rediscue drill zone --target`.',
          examples: ['./zone.sh cut'],
        }),
      heal: command()
        .optional()
        .meta({
          description:
            'Restores it. This has to work at any time, also twice. ' +
            'It runs at the latest at the time in $REDISCUE_UNTIL.',
          examples: ['./zone.sh heal'],
        }),
      zones: z
        .record(text('a name'), z.array(text(server), { error: servers }).min(1, { error: servers }), {
          error: 'a map: the name of each zone, and its servers',
        })
        .optional()
        .meta({
          description: 'Names for servers that fail together: `rediscue drill zone NAME`.',
          examples: [{ 'eu-west-1a': ['10.0.1.5', '10.0.1.6:26379'] }],
        }),
    },
    { error: 'a map of settings' },
  )
  .refine(({ cut, heal }) => (cut === undefined) === (heal === undefined), { error: 'both cut and heal, or neither' })
  .meta({ description: 'How `rediscue drill zone` cuts the network of servers elsewhere.' });
