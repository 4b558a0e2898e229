import type { App } from '../app.ts';

const settings = (entries: string) => `<?php\nreturn [${entries}];\n`;

/** `artisan serve` prints no exceptions: they are only in the log file. */
export const laravel: App = {
  packages: { strace: '6.1', 'php-cli': '8.2', 'php-redis': '5.3.7', 'php-laravel-framework': '8.83.26' },
  build: ['mkdir', '-p', 'app', 'bootstrap/cache', 'storage/framework/views'],
  command: ['php', 'artisan', 'serve', '--port=3000'],
  urlIn: '.env',
  hasWorker: false,
  files: {
    'composer.json': JSON.stringify({
      require: { 'laravel/framework': '^8.83' },
      autoload: { 'psr-4': { 'App\\': 'app/' } },
    }),
    'bootstrap/app.php': String.raw`<?php
use Illuminate\{Contracts, Foundation};

require_once 'Illuminate/autoload.php';
$shop = new Foundation\Application(dirname(__DIR__));
$shop->singleton(Contracts\Http\Kernel::class, Foundation\Http\Kernel::class);
$shop->singleton(Contracts\Console\Kernel::class, Foundation\Console\Kernel::class);
$shop->singleton(Contracts\Debug\ExceptionHandler::class, Foundation\Exceptions\Handler::class);
$shop->booted(fn () => require base_path('routes/web.php'));
return $shop;
`,
    artisan: String.raw`<?php
use Symfony\Component\Console\{Input\ArgvInput, Output\ConsoleOutput};

$shop = require __DIR__.'/bootstrap/app.php';
exit($shop->make(Illuminate\Contracts\Console\Kernel::class)->handle(new ArgvInput, new ConsoleOutput));
`,
    'server.php': "<?php\nrequire __DIR__.'/public/index.php';\n",
    'public/index.php': String.raw`<?php
$shop = require __DIR__.'/../bootstrap/app.php';
$shop->make(Illuminate\Contracts\Http\Kernel::class)->handle(Illuminate\Http\Request::capture())->send();
`,
    'config/app.php': settings(String.raw`'env' => 'local', 'locale' => 'en', 'providers' => [
    Illuminate\Foundation\Providers\ConsoleSupportServiceProvider::class,
    ...array_map(
        fn ($part) => "Illuminate\\$part\\{$part}ServiceProvider",
        ['Bus', 'Cache', 'Database', 'Filesystem', 'Queue', 'Redis', 'Translation', 'View'],
    ),
]`),
    'config/database.php': settings("'redis' => ['client' => 'phpredis', 'default' => ['url' => env('REDIS_URL')]]"),
    'config/cache.php': settings("'default' => 'redis', 'stores' => ['redis' => ['driver' => 'redis']]"),
    'config/view.php': settings("'paths' => [], 'compiled' => storage_path('framework/views')"),
    'config/logging.php': settings(String.raw`'default' => 'single', 'channels' => [
    'single' => ['driver' => 'single', 'path' => storage_path('logs/laravel.log')],
    'null' => ['driver' => 'monolog', 'handler' => Monolog\Handler\NullHandler::class],
]`),
    'routes/web.php': String.raw`<?php
use Illuminate\Support\Facades\{Cache, Route};

Route::get('/cache', function () {
    Cache::put('item', request('item'), 600);
    return Cache::get('item');
});
`,
  },
};
