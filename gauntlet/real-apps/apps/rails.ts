import type { App } from '../app.ts';

/** The cache of Rails hides failures: a broken page is empty, and has the status 200. */
export const rails: App = {
  packages: {
    bundler: '2.3.15',
    puma: '5.6.5',
    'ruby-rails': '6.1.7.10',
    'ruby-sidekiq': '6.4.1',
    'ruby-redis': '4.8.0',
  },
  build: ['bundle', 'install', '--local'],
  command: ['sh', 'bin/dev'],
  urlIn: 'environment',
  hasWorker: true,
  files: {
    Gemfile: 'gem "rails"\ngem "puma"\ngem "redis"\ngem "sidekiq"\n',
    'bin/dev': 'bundle exec sidekiq --concurrency 2 &\nruby bin/rails server\n',
    'bin/rails': `require "bundler/setup"
APP_PATH = File.expand_path("config/application")
require "rails/commands"
`,
    'config.ru': 'require_relative "config/environment"\nrun Shop::Application\n',
    'config/environment.rb': 'require_relative "application"\nShop::Application.initialize!\n',
    'config/application.rb': `%w[logger rails action_controller/railtie active_job/railtie sidekiq].each { require _1 }

module Shop
  class Application < Rails::Application
    config.load_defaults 6.1
    config.eager_load = false
    config.active_job.queue_adapter = :sidekiq
    config.cache_store = :redis_cache_store, { url: ENV.fetch("REDIS_URL"), expires_in: 600 }
  end
end
`,
    'config/routes.rb': `Shop::Application.routes.draw do
  get "cache" => "shop#cached"
  get "order" => "shop#order"
  get "shipped" => "shop#shipped"
end
`,
    'app/jobs/ship_job.rb': `class ShipJob < ActiveJob::Base
  def perform(item) = Rails.cache.write("shipped", item)
end
`,
    'app/controllers/shop_controller.rb': `class ShopController < ActionController::Base
  def cached
    Rails.cache.write("item", params[:item])
    # The request keeps a copy of what it wrote, even if Redis refused it.
    render plain: Rails.cache.with_local_cache { Rails.cache.read("item") }
  end

  def order
    ShipJob.perform_later(params[:item])
    render plain: params[:item]
  end

  def shipped = render(plain: Rails.cache.read("shipped"))
end
`,
  },
};
