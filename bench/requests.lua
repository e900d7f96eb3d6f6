-- Prints the requests of redirect.lua for peers/paced, each followed by a zero byte, and sends none.
dofile((debug.getinfo(1, "S").source:match("^@(.*)/") or ".") .. "/redirect.lua")
local prepare = init

function init(args)
  prepare(args)
  io.write(table.concat(requests, "\0"), "\0")
  os.exit(0)
end
