-- Generates requests like those of real visitors: several hundred user agents with their browsers' usual headers,
-- referrers, languages, tracking parameters and client addresses. A few values are common and most are rare.
local visitors = {}

local function skewed(count)
  return 1 + math.floor(count * math.random() ^ 3)
end

local function pick(values)
  return values[skewed(#values)]
end

local HTML = "text/html,application/xhtml+xml,application/xml;q=0.9,"
local LANGUAGES = { "en-US,en;q=0.9", "en-GB,en;q=0.9", "de-DE,de;q=0.9,en-US;q=0.8,en;q=0.7", "es-ES,es;q=0.9",
  "fr-FR,fr;q=0.9,en-US;q=0.8,en;q=0.7", "pt-BR,pt;q=0.9,en-US;q=0.8,en;q=0.7", "ja,en-US;q=0.9,en;q=0.8",
  "it-IT,it;q=0.9", "zh-CN,zh;q=0.9", "nl-NL,nl;q=0.9,en;q=0.8", "pl-PL,pl;q=0.9", "tr-TR,tr;q=0.9,en;q=0.8" }
local SITES = { "https://www.google.com/", "https://t.co/", "https://l.facebook.com/", "https://www.linkedin.com/",
  "https://l.instagram.com/", "android-app://com.google.android.gm/", "https://www.youtube.com/",
  "https://www.reddit.com/", "https://news.ycombinator.com/", "https://duckduckgo.com/" }
local BOTS = { "facebookexternalhit/1.1 (+http://www.facebook.com/externalhit_uatext.php)", "WhatsApp/2.23.20.0",
  "Mozilla/5.0 (compatible; Googlebot/2.1; +http://www.google.com/bot.html)", "Twitterbot/1.0", "curl/8.5.0",
  "Slackbot-LinkExpanding 1.0 (+https://api.slack.com/robots)" }

local function navigation(headers)
  for _, header in ipairs({ "Sec-Fetch-Site: cross-site", "Sec-Fetch-Mode: navigate", "Sec-Fetch-Dest: document",
    "Accept-Encoding: gzip, deflate, br, zstd", "Accept-Language: " .. pick(LANGUAGES) }) do
    headers[#headers + 1] = header
  end
  return headers
end

local function chromium(brand, platform, system, suffix)
  local version = 144 - skewed(20)
  local mobile = platform == "Android"
  return navigation({
    "Connection: keep-alive",
    ('sec-ch-ua: "%s";v="%d", "Chromium";v="%d", "Not A(Brand";v="24"'):format(brand, version, version),
    "sec-ch-ua-mobile: ?" .. (mobile and 1 or 0),
    ('sec-ch-ua-platform: "%s"'):format(platform),
    "Upgrade-Insecure-Requests: 1",
    ("User-Agent: Mozilla/5.0 (%s) AppleWebKit/537.36 (KHTML, like Gecko) Chrome/%d.0.0.0 %sSafari/537.36%s"):format(
      system, version, mobile and "Mobile " or "", suffix and suffix:format(version) or ""),
    "Accept: " .. HTML .. "image/avif,image/webp,image/apng,*/*;q=0.8,application/signed-exchange;v=b3;q=0.7",
    "Sec-Fetch-User: ?1",
  })
end

local function iphone(product)
  return navigation({
    ("User-Agent: Mozilla/5.0 (iPhone; CPU iPhone OS %d_%d like Mac OS X) AppleWebKit/605.1.15 (KHTML, like Gecko) %s")
      :format(19 - skewed(3), skewed(7), product),
    "Accept: " .. HTML .. "*/*;q=0.8",
    "Priority: u=0, i",
    "Connection: keep-alive",
  })
end

local function firefox()
  local version = 147 - skewed(20)
  local headers = navigation({
    ("User-Agent: Mozilla/5.0 (Windows NT 10.0; Win64; x64; rv:%d.0) Gecko/20100101 Firefox/%d.0"):format(version, version),
    "Accept: " .. HTML .. "*/*;q=0.8",
    "Connection: keep-alive",
    "Upgrade-Insecure-Requests: 1",
    "Priority: u=0, i",
  })
  if math.random() < 0.2 then
    headers[#headers + 1] = "Sec-GPC: 1"
  end
  return headers
end

local WINDOWS = "Windows NT 10.0; Win64; x64"

-- Each client has a share in percent, and a function that returns its headers.
local CLIENTS = {
  { 30, function() return chromium("Google Chrome", "Android", "Linux; Android 10; K") end },
  { 20, function() return chromium("Google Chrome", "Windows", WINDOWS) end },
  { 5, function() return chromium("Google Chrome", "macOS", "Macintosh; Intel Mac OS X 10_15_7") end },
  { 5, function() return chromium("Microsoft Edge", "Windows", WINDOWS, " Edg/%d.0.0.0") end },
  { 20, function() return iphone("Version/18." .. skewed(6) .. " Mobile/15E148 Safari/604.1") end },
  { 10, function() return iphone(("Mobile/15E148 Instagram %d.0.0.28.85 (iPhone%d,2; en_US; scale=3.00; 1179x2556)")
    :format(410 - skewed(6), 18 - skewed(5))) end },
  { 4, firefox },
  { 6, function() return { "User-Agent: " .. pick(BOTS), "Accept: */*", "Accept-Encoding: gzip" } end },
}

local function client()
  local left = math.random(100)
  for _, each in ipairs(CLIENTS) do
    left = left - each[1]
    if left <= 0 then
      return each[2]()
    end
  end
end

local function referrer()
  local draw = math.random()
  if draw < 0.45 then
    return pick(SITES)
  elseif draw < 0.55 then
    return ("https://site%d.example/"):format(skewed(500))
  elseif draw < 0.6 then
    return ("https://site%d.example/posts/%d"):format(skewed(50), skewed(40))
  end
end

local function query()
  local draw = math.random()
  if draw < 0.05 then
    return ("?fbclid=IwAR%08x%08x%08x"):format(math.random(2 ^ 30), math.random(2 ^ 30), math.random(2 ^ 30))
  elseif draw < 0.08 then
    return ("?utm_source=newsletter&utm_medium=email&utm_campaign=issue-%d"):format(skewed(30))
  end
  return draw < 0.1 and "?qr=1" or ""
end

-- All connections come from one address, so the visitor's address is in X-Forwarded-For, as behind a load balancer.
function visitors.request(code, host)
  local headers = client()
  local page = referrer()
  if page then
    headers[#headers + 1] = "Referer: " .. page
  end
  headers[#headers + 1] = ("X-Forwarded-For: 198.%d.%d.%d"):format(math.random(18, 19), math.random(0, 255), math.random(254))
  return ("GET /%s%s HTTP/1.1\r\nHost: %s\r\n%s\r\n\r\n"):format(code, query(), host, table.concat(headers, "\r\n"))
end

return visitors
