-- Requests random short codes from a file. Arguments: the file, a seed, and "visitors" to send realistic headers.
local here = debug.getinfo(1, "S").source:match("^@(.*)/") or "."
local threads = 0

-- The number of different requests of visitors. They are prepared in advance, so that wrk stays faster than the server.
local VISITS = 30000

function setup(thread)
  thread:set("id", threads)
  threads = threads + 1
end

function init(args)
  math.randomseed(tonumber(args[2] or "0") * 64 + id)
  local codes = {}
  for code in io.lines(args[1]) do
    codes[#codes + 1] = code
  end
  requests = {}
  if args[3] == "visitors" then
    local visitors = dofile(here .. "/visitors.lua")
    for i = 1, math.max(VISITS, #codes) do
      requests[i] = visitors.request(codes[1 + i % #codes], wrk.headers.Host)
    end
  else
    for i, code in ipairs(codes) do
      requests[i] = wrk.format("GET", "/" .. code)
    end
  end
end

function request()
  return requests[math.random(#requests)]
end

dofile(here .. "/result.lua")
