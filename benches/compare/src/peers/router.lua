-- One command of a router with one queue. The agent that has been free longest gets the offer.
-- Answers {conversation, agent}, or {0, 0} for a refusal.
local name, request, conversation, agent, bare = ARGV[1], 'r:' .. ARGV[2], ARGV[3], ARGV[4], ARGV[5] == '1'
local KEPT_S = 300

if not bare then
  local known = redis.call('GET', request)
  if known then return cmsgpack.unpack(known) end
end

local function advance(from, to)
  local key = 'c:' .. conversation
  local now = redis.call('HMGET', key, 'stage', 'agent')
  if now[1] ~= from or now[2] ~= agent then return false end
  return redis.call('HSET', key, 'stage', to)
end

if name == 'start' then
  conversation = redis.call('INCR', 'conversations')
  agent = redis.call('LPOP', 'free') or 0
  if agent == 0 then redis.call('RPUSH', 'waiting', conversation) end
  redis.call('HSET', 'c:' .. conversation, 'stage', agent == 0 and 'waiting' or 'offered', 'agent', agent)
elseif name == 'accept' then
  if not advance('offered', 'assigned') then return {0, 0} end
elseif name == 'end' then
  if not advance('assigned', 'wrapping') then return {0, 0} end
else
  if not advance('wrapping', 'closed') then return {0, 0} end
  redis.call('EXPIRE', 'c:' .. conversation, bare and 0 or KEPT_S)
  local waiting = redis.call('LPOP', 'waiting')
  if waiting then
    redis.call('HSET', 'c:' .. waiting, 'stage', 'offered', 'agent', agent)
  else
    redis.call('RPUSH', 'free', agent)
  end
end

local answer = {tonumber(conversation), tonumber(agent)}
if not bare then
  redis.call('XADD', 'record', '*', 'type', name, 'conversation', conversation, 'agent', agent)
  redis.call('SET', request, cmsgpack.pack(answer), 'EX', KEPT_S)
end
return answer
