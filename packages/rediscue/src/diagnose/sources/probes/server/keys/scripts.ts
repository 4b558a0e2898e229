/**
 * Signs of attacks in the values of keys: a crontab line that downloads a program, or an SSH key with or without
 * padding. The values never leave the server, and it counts only two commands, however many keys. Only for servers with
 * little data, because every value is read completely. Keys that are no strings have no sign.
 *
 * ARGV: number of keys in this database, those keys, keys of database 0 (attackers don't select another one). Reply:
 * rows of key and sign for the keys that hold a string.
 */
export const signScript = `
local function sign_of(value)
  local text = string.lower(value)
  for line in string.gmatch(text, '[^\\r\\n]+') do
    local field = '[%d%*][%d%*/,%-]*%s+'
    local named = '[%w%*][%w%*/,%-]*%s+'
    local cron = string.find(line, '^%s*' .. field .. field .. field .. named .. named .. '%S')
      or string.find(line, '^%s*@%l+%s+%S')
    local fetch = string.find(line, 'curl', 1, true) or string.find(line, 'wget', 1, true)
      or string.find(line, '/bin/%l*sh') or string.find(line, 'base64', 1, true)
      or string.find(line, '/dev/tcp/', 1, true) or string.find(line, 'https?://.*|%s*%l*sh')
    if cron and fetch then return 'cron' end
  end
  if string.find(text, 'ssh%-%w+ aaaa') or string.find(text, 'ecdsa%-sha2%-%w+ aaaa') then
    if string.find(text, '^%s*\\n') then return 'ssh-padded' end
    return 'ssh'
  end
  return ''
end
local rows = {}
local function search(keys)
  if #keys == 0 then return nil end
  local values = redis.pcall('MGET', unpack(keys))
  if values.err then return values end
  for index, key in ipairs(keys) do
    local value = values[index]
    if type(value) == 'string' then
      local sign = ''
      if #value <= 8192 then sign = sign_of(value) end
      rows[#rows + 1] = { string.sub(key, 1, 512), sign }
    end
  end
end
local here, there = {}, {}
for index = 2, #ARGV do
  if index <= 1 + tonumber(ARGV[1]) then here[#here + 1] = ARGV[index] else there[#there + 1] = ARGV[index] end
end
local refused = search(here)
if refused then return refused end
if #there > 0 and redis.pcall('SELECT', '0').ok then search(there) end
return rows
`;

/**
 * Type, memory and expiry of given keys. Each key costs the server three commands. It stops at the first key that the
 * user may not read, because each refusal is written to the server's ACL log.
 *
 * ARGV: keys. Reply: rows of key, type, bytes (-1 unknown), PTTL (-3 unknown). Deleted keys have no row.
 */
export const measureScript = `
local rows = {}
for _, key in ipairs(ARGV) do
  local kind = redis.pcall('TYPE', key)
  if kind.err then
    if not string.find(kind.err, 'cluster node') then break end
  elseif kind.ok ~= 'none' then
    local bytes = redis.pcall('MEMORY', 'USAGE', key, 'SAMPLES', '5')
    if type(bytes) ~= 'number' then bytes = -1 end
    local ttl = redis.pcall('PTTL', key)
    if type(ttl) ~= 'number' then ttl = -3 end
    rows[#rows + 1] = { string.sub(key, 1, 512), kind.ok, bytes, ttl }
  end
end
return rows
`;

/** The same in another database, whose number is the first of ARGV. SELECT in a script doesn't outlast the script. */
export const measureInDatabaseScript = `
local selected = redis.pcall('SELECT', ARGV[1])
if selected.err then return selected end
local ARGV = { unpack(ARGV, 2) }${measureScript}`;

export const keysPerDatabase = 50;

/** ARGV: SCAN's MATCH, databases. Reply: that of SCAN for each database, up to the first that is refused. */
export const sampleDatabasesScript = `
local scans = {}
for index = 2, #ARGV do
  if redis.pcall('SELECT', ARGV[index]).err then break end
  local scan = redis.pcall('SCAN', '0', 'MATCH', ARGV[1], 'COUNT', '${keysPerDatabase}')
  if scan.err then break end
  scans[#scans + 1] = scan
end
return scans
`;

/**
 * The largest of the next keys, by memory alone. ARGV: cursor, SCAN's COUNT, MATCH, the size of a large key. Reply:
 * next cursor, number of checked keys, rows as above of the three largest and of all other large ones.
 */
export const searchScript = `
local top = {}
local checked = 0
local scan = redis.pcall('SCAN', ARGV[1], 'MATCH', ARGV[3], 'COUNT', ARGV[2])
if scan.err then return scan end
for _, key in ipairs(scan[2]) do
  local bytes = redis.pcall('MEMORY', 'USAGE', key, 'SAMPLES', '5')
  if type(bytes) == 'table' then return bytes end
  if type(bytes) == 'number' then
    checked = checked + 1
    top[#top + 1] = { key, bytes }
  end
end
table.sort(top, function(a, b) return a[2] > b[2] end)
local rows = {}
for index, entry in ipairs(top) do
  if index > 3 and entry[2] < tonumber(ARGV[4]) then break end
  local kind = redis.pcall('TYPE', entry[1])
  rows[index] = { string.sub(entry[1], 1, 512), kind.ok or 'unknown', entry[2], -3 }
end
return { scan[1], checked, rows }
`;
