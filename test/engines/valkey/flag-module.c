/*
 * Stands in for the modules of Redis 8, which no package has: a type of key that a server cannot load without it.
 * FLAG.SET KEY creates such a key. https://redis.io/docs/latest/develop/reference/modules/modules-api-ref/
 */
#include <stdint.h>
#include <stddef.h>

static int (*get_api)(const char *, void *);
static void *type;
static int flag;

static void *find(const char *name) {
  void *function;
  get_api(name, &function);
  return function;
}
#define CALL(result, name) ((result (*)(...))find("RedisModule_" #name))

static void *load(void *io, int version) { CALL(uint64_t, LoadUnsigned)(io); return &flag; }
static void save(void *io, void *value) { CALL(void, SaveUnsigned)(io, (uint64_t)1); }
static void release(void *value) {}

static int set(void *context, void **words, int count) {
  void *key = CALL(void *, OpenKey)(context, words[1], 3);
  CALL(int, ModuleTypeSetValue)(key, type, &flag);
  CALL(void, CloseKey)(key);
  CALL(int, ReplicateVerbatim)(context);
  return CALL(int, ReplyWithSimpleString)(context, "OK");
}

int RedisModule_OnLoad(void **context) {
  struct { uint64_t version; void *load, *save, *rewrite, *size, *digest, *release; } methods =
    { 1, load, save, NULL, NULL, NULL, release };
  get_api = context[0];
  if (CALL(int, IsModuleNameBusy)("flag")) return 1;
  CALL(void, SetModuleAttribs)(context, "flag", 1, 1);
  type = CALL(void *, CreateDataType)(context, "test-flag", 0, &methods);
  return CALL(int, CreateCommand)(context, "flag.set", set, "write", 1, 1, 1);
}
