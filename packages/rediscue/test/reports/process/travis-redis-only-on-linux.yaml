source: https://github.com/Seneca-CDOT/telescope/issues/238
story: >-
  Travis CI starts the service redis-server on Linux only. On macOS and Windows the pipeline installs Redis, but
  nothing starts it: connect ECONNREFUSED 127.0.0.1:6379. The fix starts it on each system.
command: audit
environment: {}
right:
  codes: [process/not-running, network/nothing-listening]
  where: [.travis.yml:4, .travis.yml:5, .travis.yml:8, .travis.yml:9, .travis.yml:13, .travis.yml:16]
files:
  .travis.yml: |
    language: node_js
    node_js:
      - "node"
    services:
      - redis-server
    os:
      - "linux"
      - "osx"
      - "windows"
    addons:
      homebrew:
        packages:
          - redis
        update: true
    install:
      - if [ "$TRAVIS_OS_NAME" = "windows" ]; then choco install redis-64; fi
      - npm install eslint --save-dev
    before_install:
      - cd ../..
      - mv $TRAVIS_REPO_SLUG _old
      - git config --global core.autocrlf false
      - git clone --depth=50 _old $TRAVIS_REPO_SLUG
      - cd $TRAVIS_REPO_SLUG
  .circleci/config.yml: |
    version: 2.1
    jobs:
      build:
        working_directory: ~/telescope
        docker:
          - image: circleci/node:lts
          - image: circleci/redis:latest
        steps:
          - checkout
          - run:
              name: Install
              command: npm ci
          - run:
              name: Test
              command: npm test
  docker-compose.yml: |
    version: '3'
    services:
      telescope:
        build: .
        depends_on:
          - redis
        ports:
          - "3000:3000"
        network_mode: host
      redis:
        image: redis:latest
        ports:
          - "6379:6379"
  env.example: |
    # "development" or "production"
    NODE_ENV=development

    # Port of the web server
    PORT=8080

    # Level of the log: info, error or debug
    LOG_LEVEL=debug

    # Where the list of feeds is
    FEED_URL=https://wiki.example.org/wiki/Feed_List

    # Redis
    REDIS_URL=redis://127.0.0.1:6379

    # Mail
    NODEMAILER_SERVER=
    NODEMAILER_USERNAME=
    NODEMAILER_PASSWORD=

    # Days without a post until a blog is inactive
    BLOG_INACTIVE_TIME=360
  package.json: |
    {
      "name": "telescope",
      "version": "0.0.1",
      "description": "Collects the posts of many blogs",
      "scripts": {
        "lint": "eslint --ignore-path .gitignore .",
        "pretest": "npm run lint",
        "test": "jest",
        "start": "node src"
      },
      "dependencies": {
        "bull": "^3.11.0",
        "bull-board": "^0.5.0",
        "dotenv": "^8.2.0",
        "express": "^4.17.1",
        "feedparser-promised": "^2.0.1",
        "nodemailer": "^6.3.1",
        "pino": "^5.13.6"
      },
      "devDependencies": {
        "eslint": "^6.6.0",
        "jest": "^24.9.0",
        "supertest": "^4.0.2"
      }
    }
  src/config.js: |
    require('dotenv').config();
  src/feed-queue.js: |
    const Bull = require('bull');
    const { setQueues } = require('bull-board');

    require('./config');

    const queue = new Bull('feed-queue', process.env.REDIS_URL);

    setQueues(queue);

    module.exports = queue;
  test/feed-queue.test.js: |
    const feedQueue = require('../src/feed-queue');

    // An open connection keeps jest from ending.
    afterAll(() => feedQueue.close());

    test('takes a feed', async () => {
      const job = await feedQueue.add('https://blog.example.org/feeds/posts/default');
      expect(job.id).toBeDefined();
    });
