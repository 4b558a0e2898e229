/* A module without commands. Like a real one, it refuses to load twice. */
int RedisModule_OnLoad(void **context) {
  int (*find)(const char *, void *) = context[0];
  int (*is_loaded)(const char *);
  void (*announce)(void *, const char *, int, int);
  if (find("RedisModule_IsModuleNameBusy", &is_loaded) || find("RedisModule_SetModuleAttribs", &announce)) return 1;
  if (is_loaded("bf")) return 1;
  announce(context, "bf", 80000, 1);
  return 0;
}
