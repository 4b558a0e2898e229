/**
 * Runs a batch of read-only commands, each given as its number of words and the words. Three more commands look at jobs
 * inside the server, so that no job's content is sent:
 *
 * `ENDS key side field oldest newest`: the length of a list whose oldest job is on this side, a checksum of its oldest
 * and of its newest job, the number in the oldest job's JSON field, how many jobs came after the one with the checksum
 * `newest` (-1: not found), whether the oldest job equals the next, and the number in the newest job's field. One call
 * searches at most 2,000 jobs and 1 MB.
 *
 * `BEGUN key`: the latest `run_at` in a hash of Sidekiq's running jobs, or 0.
 *
 * `NEXT key id`: the ID of the stream's entry after this one, or an empty text.
 */
export const batchScript = `
local jobsLeft, bytesLeft = 2000, 1000000
local function sum(job)
  return #job .. ':' .. redis.sha1hex(job:sub(1, 2048) .. job:sub(-2048))
end
local function addedAfter(key, isLeft, length, wanted)
  local size = tonumber(wanted:match('^%d+'))
  local step = math.max(1, math.min(100, math.floor(50000 / (size + 1))))
  local seen = 0
  while seen < length and jobsLeft > 0 and bytesLeft > 0 do
    local jobs = isLeft and redis.call('LRANGE', key, -seen - step, -seen - 1)
      or redis.call('LRANGE', key, seen, seen + step - 1)
    for index = 1, #jobs do
      local job = jobs[isLeft and #jobs + 1 - index or index]
      if #job == size and sum(job) == wanted then return seen + index - 1 end
      jobsLeft, bytesLeft = jobsLeft - 1, bytesLeft - #job
    end
    seen = seen + step
  end
  return -1
end
local function timeIn(job, field)
  local time = ''
  if field ~= '' then
    for found in job:sub(-2048):gmatch('"' .. field .. '": ?"?(%d+%.?%d*)[",}]') do time = found end
  end
  return time
end
local own = {}
function own.ENDS(key, side, field, oldestBefore, newestBefore)
  local length = redis.call('LLEN', key)
  if length == 0 then return {0} end
  local isLeft = side == 'left'
  local first = isLeft and redis.call('LRANGE', key, 0, 1) or redis.call('LRANGE', key, -2, -1)
  local oldest = first[isLeft and 1 or #first]
  local hasMoved = newestBefore ~= '' and sum(oldest) ~= oldestBefore
  local added = hasMoved and addedAfter(key, isLeft, length, newestBefore) or -1
  local newest = redis.call('LINDEX', key, isLeft and -1 or 0)
  local hasTwins = first[1] == first[2] and 1 or 0
  return {length, sum(oldest), sum(newest), timeIn(oldest, field), added, hasTwins, timeIn(newest, field)}
end
function own.BEGUN(key)
  local latest = 0
  for _, job in ipairs(redis.call('HVALS', key)) do latest = math.max(latest, tonumber(timeIn(job, 'run_at')) or 0) end
  return latest
end
function own.NEXT(key, id)
  local entry = redis.call('XRANGE', key, '(' .. id, '+', 'COUNT', 1)[1]
  return entry and entry[1] or ''
end
local replies, at = {}, 1
while at <= #ARGV do
  local last = at + tonumber(ARGV[at])
  local isOk, reply
  if own[ARGV[at + 1]] then isOk, reply = pcall(own[ARGV[at + 1]], unpack(ARGV, at + 2, last))
  else isOk, reply = pcall(redis.call, unpack(ARGV, at + 1, last)) end
  replies[#replies + 1] = isOk and {reply} or {}
  at = last + 1
end
return replies`;

export const isOnlyInScript = (command: string | undefined): boolean => /^(?:ENDS|BEGUN|NEXT)$/.test(command ?? '');
