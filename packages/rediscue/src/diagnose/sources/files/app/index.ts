export { programLayers, reachedFromHere } from './containers.ts';
export {
  type AppService,
  type AppSettings,
  type AppUrl,
  appSettings,
  type FoundLog,
  type LogTail,
  type Neighbour,
  type SettingsLayer,
} from './settings.ts';
