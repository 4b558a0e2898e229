import { projectFolder, startServer } from '../../../testbed/index.ts';
import { scenario } from '../../harness/scenario.ts';

const database = `<?php
return [
    'redis' => [
        'options' => ['prefix' => 'shop_database_'],
        'default' => ['host' => env('REDIS_HOST'), 'port' => env('REDIS_PORT')],
    ],
];
`;

/** An imitation of Laravel's facade, which gives the prefix to the real PhpRedis. */
const shop = `<?php
namespace Illuminate\\Support\\Facades;
class Redis {
    static function publish($channel, $message) {
        $client = new \\Redis(); $client->connect(getenv('REDIS_HOST'), (int) getenv('REDIS_PORT'));
        $client->setOption(2, 'shop_database_'); // The option for the prefix.
        $client->publish($channel, $message);
    }
}
Redis::publish('orders', 'new');
`;

export default scenario({
  name: "a subscriber gets none of Laravel's messages",
  needs: ['phpClients', 'tracer'],
  arrange: async (world) => {
    const server = await startServer(world);
    const subscriber = await server.client();
    await subscriber.call('SUBSCRIBE', 'orders');
    return {
      project: projectFolder(world, {
        'composer.json': '{ "require": { "laravel/framework": "^11.0" } }\n',
        artisan: '',
        'config/database.php': database,
        'shop.php': shop,
      }),
      env: { REDIS_HOST: '127.0.0.1', REDIS_PORT: String(server.port) },
      app: ['php', 'shop.php'],
      expect: { root: 'app/channel-prefixed', says: ['shop.php:10', 'shop_database_orders'] },
      heal: async () => void (await (await server.client()).call('SUBSCRIBE', 'shop_database_orders')),
    };
  },
});
