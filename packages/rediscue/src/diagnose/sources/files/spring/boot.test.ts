import { expect, test } from 'vitest';
import { filesOf } from '../files.fixture.ts';
import { bootOf } from './boot.ts';

test.each<[name: string, version: string | null, files: Record<string, string>]>([
  [
    'a parent',
    '3.4',
    {
      'pom.xml':
        '<project><parent><groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-parent' +
        '</artifactId><version>3.4.1</version></parent></project>',
    },
  ],
  [
    'a parent in another order',
    '2.7',
    {
      'pom.xml':
        '<parent>\n<artifactId>spring-boot-starter-parent</artifactId>\n<groupId>org.springframework.boot' +
        '</groupId>\n<version>2.7.18</version></parent>',
    },
  ],
  [
    'a property of a POM',
    '2.6',
    {
      'pom.xml':
        '<properties><spring-boot.version>2.6.1</spring-boot.version></properties><dependencyManagement>' +
        '<dependencies><dependency><groupId>org.springframework.boot</groupId><artifactId>' +
        'spring-boot-dependencies</artifactId><version>${spring-boot.version}</version></dependency>' +
        '</dependencies></dependencyManagement>',
    },
  ],
  [
    'the POM around it',
    '3.1',
    {
      'pom.xml':
        '<parent><groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-parent' +
        '</artifactId><version>3.1.0</version></parent>',
      'web/pom.xml':
        '<parent><groupId>shop</groupId><version>1.0.0</version></parent><dependency><groupId>' +
        'org.springframework.boot</groupId><artifactId>spring-boot-starter-data-redis</artifactId>' +
        '</dependency><dependency><groupId>x</groupId><version>9.9</version></dependency>',
    },
  ],
  [
    'a plugin of Gradle',
    '3.2',
    { 'build.gradle': "plugins {\n id 'java'\n id 'org.springframework.boot' version '3.2.0'\n}" },
  ],
  [
    'a plugin in Kotlin',
    '2.5',
    { 'build.gradle.kts': 'plugins {\n id("org.springframework.boot") version "2.5.3"\n}' },
  ],
  [
    'a plugin with a call',
    '2.5',
    { 'build.gradle.kts': 'plugins {\n id("org.springframework.boot").version("2.5.3")\n}' },
  ],
  [
    'a variable of a build script',
    '2.1',
    {
      'build.gradle':
        "buildscript { ext { springBootVersion = '2.1.3.RELEASE' }\n dependencies {" +
        ' classpath("org.springframework.boot:spring-boot-gradle-plugin:${springBootVersion}") } }',
    },
  ],
  [
    'gradle.properties',
    '3.3',
    {
      'settings.gradle': 'pluginManagement { plugins { id "org.springframework.boot" version "$springBootVersion" } }',
      'gradle.properties': 'springBootVersion=3.3.3',
    },
  ],
  [
    'a catalogue with a reference',
    '3.3',
    {
      'gradle/libs.versions.toml':
        '[versions]\nspringBoot = "3.3.0"\n[plugins]\nspring-boot = { id = "org.springframework.boot",' +
        ' version.ref = "springBoot" }',
    },
  ],
  [
    'a catalogue',
    '3.0',
    {
      'gradle/libs.versions.toml': '[plugins]\nspring-boot = { id = "org.springframework.boot", version = "3.0.0" }\n',
    },
  ],
  [
    'a short catalogue',
    '2.7',
    { 'gradle/libs.versions.toml': '[plugins]\nspring-boot = "org.springframework.boot:2.7.0"\n' },
  ],
  [
    'a bill of materials in a catalogue',
    '3.5',
    {
      'gradle/libs.versions.toml':
        '[versions]\nspring-boot = "3.5.0"\n[libraries]\nbom = { module =' +
        ' "org.springframework.boot:spring-boot-dependencies", version.ref = "spring-boot" }',
    },
  ],
  [
    'no version of Spring Boot',
    null,
    {
      'pom.xml':
        '<project><dependency><groupId>org.springframework.boot</groupId><artifactId>a</artifactId>' +
        '</dependency><dependency><groupId>b</groupId><version>3.1</version></dependency></project>',
    },
  ],
])('%s', (_, expected, files) => {
  const { version } = bootOf('web', filesOf(files));
  expect(version && `${version.major}.${version.minor}`).toBe(expected);
});

test('a migrator reads the settings of all releases', () => {
  const files = { 'build.gradle': "id 'org.springframework.boot' version '3.2.0'\nspring-boot-properties-migrator" };
  expect(bootOf('.', filesOf(files)).version).toBeNull();
});

test('a POM whose elements are never closed is read in one pass', () => {
  const open = '<dependency><groupId>org.springframework.boot</groupId>'.repeat(5_000);
  expect(bootOf('.', filesOf({ 'pom.xml': `${open}<version>3.4.1</version>` })).version).toEqual({
    major: 3,
    minor: 4,
  });
});
